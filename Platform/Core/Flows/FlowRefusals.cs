namespace Platform.Core;

public static class FlowRefusals
{
    public static readonly Refusal OutsideDecision = new(
        "flow.outside-decision",
        "请填写上级作出决定的日期（在最近一年以内）和文号，文号最多 100 字。",
        "Give the day of the decision, which lies within the last year, and its reference of up to 100 characters.",
        400
    );
}
