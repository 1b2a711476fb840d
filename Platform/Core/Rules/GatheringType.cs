namespace Platform.Core;

/// <summary>Kinds of meeting. The names are stored; never rename one.</summary>
public enum GatheringType
{
    /// <summary>闪聚</summary>
    Flash,

    /// <summary>党员大会</summary>
    BranchMeeting,

    /// <summary>支委会, also of a 党总支.</summary>
    BranchCommittee,

    /// <summary>党委会</summary>
    PartyCommittee,

    /// <summary>党小组会</summary>
    GroupMeeting,

    /// <summary>党课</summary>
    Lesson,

    /// <summary>主题党日</summary>
    ThemeDay,

    /// <summary>组织生活会</summary>
    OrganisationalLife,

    /// <summary>民主生活会</summary>
    DemocraticLife,

    /// <summary>书记联席会</summary>
    Secretaries,

    /// <summary>联合活动</summary>
    JointActivity,
}

public static class GatheringNames
{
    public static string Word(this GatheringType type) =>
        type switch
        {
            GatheringType.BranchMeeting => "党员大会",
            GatheringType.BranchCommittee => "支委会",
            GatheringType.PartyCommittee => "党委会",
            GatheringType.GroupMeeting => "党小组会",
            GatheringType.Lesson => "党课",
            GatheringType.ThemeDay => "主题党日",
            GatheringType.OrganisationalLife => "组织生活会",
            GatheringType.DemocraticLife => "民主生活会",
            GatheringType.Secretaries => "书记联席会",
            GatheringType.JointActivity => "联合活动",
            _ => "闪聚",
        };
}
