namespace Grains.Gatherings;

/// <summary>The error that a caller gets when their command causes an unexpected exception in a room.</summary>
public static class TurnRefusals
{
    /// <summary>Unlike the refusal "busy", this one is not worth a retry.</summary>
    public static readonly Refusal Unexpected = new(
        "room.fault",
        "系统出错，这项操作没有生效，其他内容不受影响。",
        "The hub failed at this request. It was not saved, and nothing else is affected.",
        500
    );
}
