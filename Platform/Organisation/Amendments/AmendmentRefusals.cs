namespace Platform.Organisation;

public static class AmendmentRefusals
{
    public static readonly Refusal Reason = new(
        "amendment.reason",
        "请写明更正或撤回的原因。",
        "Say why you correct it or take it back.",
        400
    );

    public static readonly Refusal Nothing = new(
        "amendment.nothing",
        "这一步还没有办过，或者已经撤回了。",
        "That step has not been taken, or was taken back already."
    );

    public static readonly Refusal Same = new("amendment.same", "内容没有改动。", "Nothing was changed.");

    public static readonly Refusal Over = new(
        "amendment.over",
        "原定的时间已经过了，不能再恢复。请重新安排一次。",
        "Its time has passed, so it can't be restored. Plan a new one."
    );

    public static readonly Refusal NodeEnded = new(
        "amendment.node-ended",
        "主办的组织已经撤销，不能再恢复。",
        "Its organisation has been dissolved, so it can't be restored."
    );
}
