namespace Platform.Core;

public static class SettingRefusals
{
    public static readonly Refusal Locked = new(
        "setting.locked",
        "这项设置只能在服务器上修改。",
        "This setting can only be changed on the server."
    );

    public static readonly Refusal Changed = new(
        "setting.changed",
        "这项设置刚被别人改过，请先看看现在的值。",
        "Somebody else has just changed this setting. Look at its new value first."
    );

    public static readonly Refusal Value = new(
        "setting.value",
        "这个值的格式不对，或者超出了范围。",
        "That value is in the wrong form or out of range.",
        400
    );

    public static readonly Refusal Incomplete = new(
        "setting.incomplete",
        "这一组设置要一起填写，或者全部留空，否则系统无法启动。",
        "Fill in this group's settings together, or leave them all empty. The hub would not start otherwise.",
        400
    );
}
