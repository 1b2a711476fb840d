namespace Modules.Services;

internal static class VenueRefusals
{
    public static readonly Refusal Plan = new(
        "venue.plan",
        "请填写名称、地址、开放时间和正确的经纬度。",
        "Fill in a name, an address, the hours, and a valid latitude and longitude.",
        400
    );

    public static readonly Refusal Place = new(
        "venue.place",
        "请填写登记地址和正确的经纬度。",
        "Fill in the registered address, and a valid latitude and longitude.",
        400
    );

    public static readonly Refusal System = new(
        "venue.system",
        "请说明坐标系：WGS-84、GCJ-02 或 BD-09，它们相差几百米。",
        "Name the coordinate system: WGS-84, GCJ-02 or BD-09. They are hundreds of metres apart.",
        400
    );

    public static readonly Refusal File = new("venue.file", "没有导入任何场地。", "No venue was imported.", 400);

    public static readonly Refusal Changed = new(
        "venue.changed",
        "有人刚刚改过，请看过最新内容再改。",
        "Somebody has just changed this. Look at it again first."
    );

    public static readonly Refusal Closure = new(
        "venue.closure",
        "请从今天或以后选择关闭的日期，并写明原因。",
        "Choose days from today on, and give a reason.",
        400
    );

    public static readonly Refusal Circle = new(
        "venue.circle",
        "半径在 100 至 10000 米之间，并请写明依据。",
        "The radius is between 100 and 10,000 metres, and needs its source.",
        400
    );

    public static readonly Refusal Purpose = new("venue.purpose", "请写明用途。", "Say what it is for.", 400);

    public static readonly Refusal Time = new(
        "venue.time",
        "请选择今后 90 天内的时间，每次至少 15 分钟。",
        "Choose times within the next 90 days, each of at least 15 minutes.",
        400
    );

    public static readonly Refusal Taken = new(
        "venue.taken",
        "没有预订：场地已被占用，请换个时间。",
        "Nothing was booked, because the venue is taken. Choose another time."
    );

    public static readonly Refusal Closed = new(
        "venue.closed",
        "没有预订：场地那时不开放。",
        "Nothing was booked, because the venue is closed then."
    );

    public static readonly Refusal VenuesOpen = new(
        "venue.open-most",
        "一个单位最多有 3 个未结束的预订，请先用完或取消一个。",
        "A unit can have up to 3 open bookings. Use or cancel one first."
    );

    public static readonly Refusal Decided = new(
        "venue.decided",
        "这个申请已经办理、撤回或过期。",
        "This request has been decided or withdrawn, or has lapsed."
    );

    public static readonly Refusal Over = new(
        "venue.over",
        "这个预订已经开始或已取消。",
        "This booking has begun or was cancelled."
    );
}
