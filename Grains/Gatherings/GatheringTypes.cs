using Platform.Organisation;
using static Platform.Core.GatheringType;

namespace Grains.Gatherings;

/// <summary>What follows from the kind of a meeting.</summary>
public static class GatheringTypes
{
    public const int SmallestCommittee = 3;

    public static bool Votes(this GatheringType type) => type is BranchMeeting or BranchCommittee or PartyCommittee;

    /// <summary>The roster is the holders of the node's committee posts.</summary>
    public static bool IsCommittee(this GatheringType type) =>
        type is BranchCommittee or PartyCommittee or DemocraticLife;

    public static bool IsLife(this GatheringType type) => type is OrganisationalLife or DemocraticLife;

    /// <summary>The roster comes from the units attached on the territorial or the sector line.</summary>
    public static bool SpansUnits(this GatheringType type) => type is GatheringType.Secretaries or JointActivity;

    /// <summary>The caller chooses whether the units below are included.</summary>
    public static bool HasScope(this GatheringType type) => type is Flash or Lesson or ThemeDay;

    /// <summary>A 党员大会 can invite them because a candidate attends their own admission.</summary>
    public static bool TakesActivists(this GatheringType type) => type.HasScope() || type == BranchMeeting;

    public static bool TakesGuests(this GatheringType type) => type.HasScope() || type == JointActivity;

    public static TimeSpan LongestLength(this GatheringType type) =>
        type == ThemeDay ? RoomLimits.WholeDay : RoomLimits.LongestLength;

    public static bool EarnsPoints(this GatheringType type) => type.AttendanceRule() is not null;

    /// <summary>The point rule for attending. Duties have none.</summary>
    public static string? AttendanceRule(this GatheringType type) =>
        type switch
        {
            Flash => PointRules.FlashAttended,
            Lesson => PointRules.LessonAttended,
            ThemeDay => PointRules.ThemeDayAttended,
            JointActivity => PointRules.JointAttended,
            _ => null,
        };

    public static AgendaItem[] OfferedAgenda(this GatheringType type) =>
        type switch
        {
            BranchMeeting => Items("到会情况", "议题", "讨论", "表决"),
            BranchCommittee or PartyCommittee => Items("汇报", "讨论", "决定"),
            GroupMeeting => Items("学习", "谈心", "批评和自我批评"),
            Lesson => Items("授课", "讨论"),
            ThemeDay => Items("学习", "活动", "议定事项"),
            OrganisationalLife => Items("会前情况", "班子检查", "逐人自评、互评", "整改"),
            DemocraticLife => Items("上次整改", "班子对照", "逐人", "总结"),
            GatheringType.Secretaries => Items("通报", "交流", "诉求"),
            _ => [],
        };

    /// <summary>Why an organisation can't hold this kind of meeting; null if it can.</summary>
    /// <param name="committee">How many people hold its committee posts.</param>
    public static Refusal? ValidateOffered(this GatheringType type, NodeKind node, int committee)
    {
        var branch = node is NodeKind.Branch or NodeKind.JointBranch;
        var elects = branch || node is NodeKind.GeneralBranch or NodeKind.Committee;
        return type switch
        {
            _ when type.HasScope() => null,
            _ when node is NodeKind.Virtual or NodeKind.LifeGroup => GatheringRefusals.KindInformal,
            BranchMeeting or DemocraticLife when !elects => GatheringRefusals.KindOrganisation,
            BranchCommittee when !branch && node != NodeKind.GeneralBranch => GatheringRefusals.KindBranchCommittee,
            BranchCommittee when committee < SmallestCommittee => GatheringRefusals.KindSmallCommittee,
            PartyCommittee when node != NodeKind.Committee => GatheringRefusals.KindPartyCommittee,
            PartyCommittee or DemocraticLife when committee == 0 => GatheringRefusals.KindNoCommittee,
            GroupMeeting when node != NodeKind.Group => GatheringRefusals.KindGroup,
            OrganisationalLife when !branch && node != NodeKind.Group => GatheringRefusals.KindBranchOrGroup,
            GatheringType.Secretaries or JointActivity when branch || node == NodeKind.Group =>
                GatheringRefusals.KindUnits,
            _ => null,
        };
    }

    /// <summary>How many have to be present before a meeting of this kind begins: two thirds for a 民主生活会.</summary>
    public static int NeededToBegin(this GatheringType type, int expected) =>
        type == DemocraticLife ? ((2 * expected) + 2) / 3 : 0;

    private static AgendaItem[] Items(params string[] titles) =>
        Array.ConvertAll(titles, static title => new AgendaItem(title));
}
