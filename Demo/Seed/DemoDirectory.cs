using Microsoft.Extensions.Logging.Abstractions;
using Modules.Services;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Demo.Seed;

/// <summary>
/// The headquarters' directory: 16 agencies, as 中关村创业大街 has them, three desks of its own and what it offers to its units. Contacts and
/// their numbers are invented. Nobody has a link until an officer makes one.
/// </summary>
internal static class DemoDirectory
{
    /// <summary>Its place in <see cref="Entries"/>: 装修许可, for which the two after it have to agree.</summary>
    public const int Permit = 0;
    public const int Police = 3;
    private const string Surnames = "刘陈杨黄赵周吴徐孙马朱胡郭何林高罗郑梁谢";

    private static readonly (AgencyKind Kind, string Name, string Service, int Days, string Papers)[] Entries =
    [
        (AgencyKind.Agency, "管理部门", "装修许可", 3, "租赁合同 装修图纸 施工单位营业执照"),
        (AgencyKind.Agency, "物业", "临时用电", 2, "用电设备清单"),
        (AgencyKind.Agency, "消防", "开业前消防检查", 5, "营业执照 场所平面图"),
        (AgencyKind.Agency, "公安", "居住证", 15, "身份证 居住证明 劳动合同"),
        (AgencyKind.Agency, "市场监管", "企业登记变更", 3, "变更申请书 股东决定 营业执照"),
        (AgencyKind.Agency, "人社", "工作居住证", 20, "身份证 学历证书 劳动合同 纳税记录"),
        (AgencyKind.Agency, "税务", "税收优惠咨询", 2, ""),
        (AgencyKind.Agency, "征信服务", "个人信用报告", 1, "身份证"),
        (AgencyKind.Agency, "医保", "异地就医备案", 2, "身份证 社保卡"),
        (AgencyKind.Agency, "公积金", "租房提取", 3, "身份证 银行卡"),
        (AgencyKind.Agency, "教委", "子女入学咨询", 3, "户口簿 居住证"),
        (AgencyKind.Agency, "科委", "高新技术企业认定咨询", 5, ""),
        (AgencyKind.Agency, "知识产权", "专利预审咨询", 5, ""),
        (AgencyKind.Agency, "司法所", "法律咨询", 2, ""),
        (AgencyKind.Agency, "工会", "职工互助保障", 10, "身份证 医疗费用单据"),
        (AgencyKind.Agency, "妇联", "女职工权益咨询", 2, ""),
        (AgencyKind.Desk, "就业", "岗位推荐", 3, "简历"),
        (AgencyKind.Desk, "志愿者", "申请志愿服务", 3, ""),
        (AgencyKind.Desk, "困难救助", "临时救助", 3, "情况说明"),
        (AgencyKind.Unit, "机关讲师团", "请一位讲师上党课", 3, ""),
    ];

    public static string AgencyId(int nth) => $"ag-demo-{nth}";

    public static string ServiceId(int nth) => $"sv-demo-{nth}";

    public static async Task RecordAsync(HubDatabase database, RosterPlan plan, DateTimeOffset now)
    {
        var (node, since, changes) = (
            plan.Nodes.First(static it => it.Name == DemoTree.Headquarters).Id,
            now.AddYears(-1),
            new Changes()
        );
        foreach (var (nth, it) in Entries.Index())
        {
            var (id, contact, phone) = ($"ap-demo-{nth}", $"{Surnames[nth]}老师", $"010-5555 01{nth:00}");
            var partners = nth == Permit ? $"{AgencyId(1)}\n{AgencyId(2)}" : "";
            changes
                .Must(
                    $"insert into agency (id, node, kind, name, position, created_at) values ({AgencyId(nth)}, {node}, {it.Kind}, {it.Name}, {nth + 1}, {since})"
                )
                .Must(
                    $"""
                    insert into agency_service (id, agency, name, papers, usual_days, partners, created_at)
                    values ({ServiceId(nth)}, {AgencyId(nth)}, {it.Service}, {it.Papers.Replace(' ', '\n')},
                        {it.Days}, {partners}, {since})
                    """
                )
                .Must(
                    $"insert into agency_contact (id, agency, name, phone, created_at) values ({id}, {AgencyId(nth)}, {contact}, {phone}, {since})"
                );
        }

        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        await journal.AppendAsync(new RelationWrites { Writes = changes.Writes });
    }
}
