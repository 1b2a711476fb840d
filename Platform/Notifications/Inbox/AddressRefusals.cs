namespace Platform.Notifications;

public static class AddressRefusals
{
    public static readonly Refusal Shape = new(
        "address.shape",
        "这个地址收不到消息，请检查后再填。",
        "Nothing can be sent there. Please check the address.",
        400
    );

    public static readonly Refusal OutsideAddress = new(
        "address.outside",
        "地址要以 https:// 开头，并且不在内网。",
        "The address has to begin with https:// and lie outside of the hub's own network.",
        400
    );

    public static readonly Refusal Silent = new(
        "address.silent",
        "验证码没有发出去，请检查地址，或稍后再试。",
        "The code could not be sent. Please check the address or try again later."
    );

    public static readonly Refusal Mobile = new(
        "phone.mobile",
        "请填写中国大陆的 11 位手机号。",
        "Please enter a mobile number of mainland China, with 11 digits.",
        400
    );

    public static readonly Refusal PhoneByOfficer = new(
        "phone.by-officer",
        "现在不能用验证码换号，请提交给支部确认。",
        "The number cannot be changed by a code now. Please ask your branch to confirm it."
    );

    public static readonly Refusal PhoneTaken = new(
        "phone.taken",
        "这个手机号还登记在别人名下，请提交给支部确认。",
        "This number is still on somebody else's file. Please ask your branch to confirm it."
    );
}
