namespace Platform.Core;

public static class PartRefusals
{
    public static readonly Refusal Off = new(
        "part.off",
        "这项功能没有开启。最高一级党组织的书记可以在“设置”里开启。",
        "This part is switched off. The secretary of the top organisation can switch it on under Settings.",
        403
    );

    public static readonly Refusal Base = new(
        "part.needs",
        "这项功能要和另一项一起用。",
        "This part is built on another one."
    );

    public static Refusal Needs(OptionalPart part) =>
        part switch
        {
            OptionalPart.Study => Base.And("请先开启“学习”。", "Switch on Study first."),
            OptionalPart.Records => Base.And("请先开启“台账与报表”。", "Switch on Ledger and reports first."),
            _ => Base.And("请先开启“企业与覆盖”。", "Switch on Enterprises and coverage first."),
        };
}
