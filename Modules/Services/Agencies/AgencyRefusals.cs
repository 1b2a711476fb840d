namespace Modules.Services;

internal static class AgencyRefusals
{
    public static readonly Refusal Keeper = new(
        "agency.keeper",
        "只有本组织的班子成员可以修改办事目录。",
        "Only the committee of this organisation can change its directory.",
        403
    );

    public static readonly Refusal Values = new(
        "agency.values",
        "请填写名称；材料最多 20 项，通常用时 1 到 365 天，会办部门须在目录里。",
        "A name is needed. A service has up to 20 papers, a usual time of 1 to 365 days and partners from the directory.",
        400
    );

    public static readonly Refusal Full = new(
        "agency.full",
        "最多 50 项，请先删去不用的。",
        "There can be 50 at most. Remove one that is no longer needed."
    );
}
