namespace Modules.Meetings;

internal static class HallRefusals
{
    public static readonly Refusal Pairing = new(
        "hall.pairing",
        "配对码不对或已过期，请输入大屏上现在的 8 位数字。",
        "That pairing code is wrong or has expired. Enter the 8 digits on the screen.",
        400
    );

    public static readonly Refusal Code = new(
        "hall.code",
        "签到码不对或已过期，请重新扫码，或输入大屏上的 6 位数字。",
        "That code is wrong or has expired. Scan again, or enter the 6 digits on the screen.",
        400
    );

    public static readonly Refusal Tries = new(
        "hall.tries",
        "输错的次数太多，请一分钟后再试。",
        "Too many wrong codes. Try again in a minute.",
        429
    );

    public static readonly Refusal Pin = new(
        "hall.pin",
        "只能把没有隐藏的文字消息放上大屏。",
        "Only a text message that is not hidden can be pinned.",
        400
    );
}
