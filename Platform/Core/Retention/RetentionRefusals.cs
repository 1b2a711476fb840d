namespace Platform.Core;

public static class RetentionRefusals
{
    public static readonly Refusal Amount = new(
        "retention.amount",
        "数量与现在的不一致，请重新查看后再确认。",
        "That is not the amount that waits. Please look at it again before you confirm."
    );

    public static readonly Refusal Policy = new(
        "retention.policy",
        "请填写允许范围内的天数，并写明依据。",
        "Give a number of days within the range, and the reason.",
        400
    );

    public static readonly Refusal ConsentRequired = new(
        "consent.required",
        "按照《关于中国共产党党费收缴、使用和管理的规定》，计算党费需要这项信息，不能删除。",
        "The Provisions on the Collection, Use and Management of Party Dues require this to work out your dues, so it cannot be deleted."
    );
}
