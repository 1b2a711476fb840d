namespace Modules.Registry;

internal static class CensusRefusals
{
    public static readonly Refusal Title = new("census.title", "请填写摸排的名称。", "Please enter a title.", 400);

    public static readonly Refusal ClosesAt = new(
        "census.closes-at",
        "截止时间应在 1 小时到 90 天之内。",
        "A census runs from one hour to 90 days.",
        400
    );

    public static readonly Refusal Closed = new(
        "census.closed",
        "摸排已经截止，不再接受答复。",
        "The census is closed and no longer accepts answers."
    );

    public static readonly Refusal Open = new(
        "census.open",
        "摸排结束后才能更正名册。",
        "The register can be corrected once the census is closed."
    );

    public static readonly Refusal Choice = new(
        "census.choice",
        "请选择 1 到 200 位答复与名册不一致的党员。",
        "Choose 1 to 200 members whose answer differs from the register.",
        400
    );

    public static readonly Refusal Running = new(
        "census.running",
        "这次摸排还没有结束。",
        "This census has not been closed."
    );

    public static readonly Refusal Applied = new(
        "census.applied",
        "已按这次摸排的结果更正过名册，不能重新开启。请另发起一次摸排。",
        "The register has been corrected from this census, so it can't be reopened. Please open a new one."
    );
}
