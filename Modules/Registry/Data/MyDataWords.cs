namespace Modules.Registry;

/// <summary>The stored states and kinds in a member's own data, in plain words.</summary>
internal static class MyDataWords
{
    private static readonly Dictionary<string, string> Words = new(StringComparer.Ordinal)
    {
        ["Absent"] = "缺席",
        ["Activist"] = "入党积极分子",
        ["Admitted"] = "接收为预备党员",
        ["Applicant"] = "入党申请人",
        ["Approved"] = "已批准",
        ["BasicallyQualified"] = "基本合格",
        ["Cancelled"] = "已取消",
        ["Candidate"] = "发展对象",
        ["Card"] = "活动证",
        ["Closed"] = "已结束",
        ["Confirmed"] = "已确认",
        ["Converted"] = "转正",
        ["Declined"] = "未同意",
        ["Done"] = "已完成",
        ["Edited"] = "修改",
        ["Ended"] = "已终止",
        ["Excellent"] = "优秀",
        ["Excused"] = "请假",
        ["Extended"] = "延长预备期",
        ["Full"] = "正式党员",
        ["Granted"] = "已同意",
        ["Hidden"] = "隐藏",
        ["Home"] = "组织关系所在",
        ["Lapsed"] = "已过期",
        ["Life"] = "生活群",
        ["Members"] = "党员",
        ["Message"] = "发言",
        ["Nobody"] = "不公开",
        ["Officers"] = "负责人",
        ["Open"] = "办理中",
        ["Pending"] = "等待中",
        ["Present"] = "实到",
        ["Probationary"] = "预备党员",
        ["Qualified"] = "合格",
        ["Recorded"] = "补录",
        ["Refused"] = "未同意",
        ["Rejected"] = "未批准",
        ["Reported"] = "已申报",
        ["Restored"] = "恢复",
        ["Seat"] = "席位",
        ["SteppedBack"] = "退回上一阶段",
        ["Undone"] = "已撤销",
        ["Unqualified"] = "不合格",
        ["Virtual"] = "虚拟支部",
        ["Waiting"] = "等待中",
        ["Withdrawn"] = "已撤回",
    };

    /// <summary>The value itself in any other column, and where there is no word for it.</summary>
    public static string Get(string column, string value) =>
        (column.Split('_')[^1], value) switch
        {
            ("category", _) when Enum.TryParse<Category>(value, out var category) => RosterWords.Get(category),
            ("relation", _) when Enum.TryParse<Relation>(value, out var relation) => RosterWords.Get(relation),
            ("role", _) when Enum.TryParse<Role>(value, out var role) => RosterPost.Word(role),
            ("step", "Applied") => "递交入党申请书",
            ("state", "Applied") => "已更正",
            ("state" or "stage" or "step" or "kind" or "audience" or "grade" or "mark" or "presence", _) =>
                Words.GetValueOrDefault(value, value),
            _ => value,
        };
}
