namespace Grains.Notifications;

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
}
