namespace Platform.Organisation;

public static class WorklistRefusals
{
    public static readonly Refusal PutOffDays = new(
        "desk.put-off-days",
        "最多暂缓 7 天。",
        "A line can be put off for 7 days at most.",
        400
    );

    public static readonly Refusal PutOffLate = new(
        "desk.put-off-late",
        "这件事已经到期，不能再暂缓。",
        "This is past its deadline and cannot be put off."
    );
}
