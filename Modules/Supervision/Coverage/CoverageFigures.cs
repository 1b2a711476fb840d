namespace Modules.Supervision;

/// <summary>What the figures of coverage and instructors mean.</summary>
internal static class CoverageFigures
{
    private const string RunningZh = "本辖区登记在营的全部企业";
    private const string RunningEn = "all enterprises registered and running here";

    public static readonly Definition Effective = new(
        "effective",
        "有效覆盖",
        "Effectively covered",
        "单独或联合组建的党支部在上一个完整季度有有效组织生活、且每月党费收缴达标的企业；党费不在系统里的只看组织生活",
        "enterprises whose own or joint branch had a valid gathering in the last whole quarter, and its dues settled in each month for which the hub holds dues",
        RunningZh,
        RunningEn
    )
    {
        Part = OptionalPart.Enterprises,
    };

    /// <summary>What <see cref="Effective"/> is called where the hub holds no dues.</summary>
    public static readonly Definition GatheringsOnly = Effective with
    {
        Id = "effectiveByGatherings",
        Zh = "只看组织生活",
        En = "Covered, by gatherings only",
        NumeratorZh = "单独或联合组建的党支部在上一个完整季度有有效组织生活的企业；党费不在系统里，未计量",
        NumeratorEn =
            "enterprises whose own or joint branch had a valid gathering in the last whole quarter; the hub holds no dues",
    };

    public static readonly Definition Work = new(
        "workCoverage",
        "工作覆盖",
        "Reached by work",
        "不在清单 B 上的企业：上一个完整季度以来有有效组织生活、走访或席位代表到会，或新建了工会、共青团、妇联",
        "enterprises not on list B: since the last whole quarter began there was a valid gathering, a visit or a seat holder present, or a union, youth league or women’s federation is new",
        RunningZh,
        RunningEn
    )
    {
        Part = OptionalPart.Enterprises,
    };

    public static readonly Definition Workers = new(
        "workers",
        "专职党务工作者配备",
        "Full-time workers",
        "已配的专职党务工作者；一处多配的不抵别处的缺口",
        "full-time workers in place; extra ones in one place do not count for another",
        "应配人数：每个集群 1 名，集群之外每 200 家在营企业 1 名",
        "those needed: one in each cluster, and one for every 200 running enterprises outside clusters"
    )
    {
        Part = OptionalPart.Enterprises,
    };

    public static readonly Definition Visited = new(
        "visited",
        "企业走访",
        "Enterprises visited",
        "其中本期走访过的企业",
        "those of them that were visited in the period",
        "本期有指导员或委员联系的在营企业",
        "running enterprises assigned to an instructor or a committee member in the period"
    )
    {
        Part = OptionalPart.Enterprises,
    };
}
