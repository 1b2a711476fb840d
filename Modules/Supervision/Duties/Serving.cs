using Grains.Gatherings;
using static Platform.Core.GatheringType;

namespace Modules.Supervision;

/// <summary>应到 and 实到, of all Party members and of the registered ones. Excused members stay expected.</summary>
[method: ExplicitConstructor]
internal sealed record MeetingTurnout(int Expected, int Present, int RegisteredExpected, int RegisteredPresent)
{
    /// <summary>The gate of a valid gathering: half of the registered members, or half of all.</summary>
    public bool IsEnough => HasHalf || IsHalf(RegisteredPresent, RegisteredExpected);

    public bool HasHalf => IsHalf(Present, Expected);

    internal static MeetingTurnout From(IReadOnlyCollection<(bool Registered, bool Came)> people) =>
        new(
            people.Count,
            people.Count(static it => it.Came),
            people.Count(static it => it.Registered),
            people.Count(static it => it is { Registered: true, Came: true })
        );

    private static bool IsHalf(int present, int expected) => present > 0 && 2 * present >= expected;
}

/// <summary>Where a gathering is held, which decides the duties that it can serve.</summary>
internal enum Hosted
{
    Branch,
    Group,
    Above,
    Club,
    Virtual,
}

/// <summary>Which duties a gathering serves, and what each of them asks of it.</summary>
internal static class Serving
{
    public const int Max = 3;

    /// <summary>
    /// The kinds that can take place within another, such as a lesson within a theme day, with their duties.
    /// </summary>
    internal static readonly (GatheringType Kind, string Duty)[] Within =
    [
        (Lesson, DutyIds.Lesson),
        (ThemeDay, DutyIds.ThemeDay),
        (BranchMeeting, DutyIds.BranchMeeting),
    ];

    /// <summary>The duty of its kind, then those that these words name.</summary>
    /// <param name="rules">The duties that run on its day.</param>
    public static string[] Named(Hosted host, GatheringType kind, IEnumerable<string> words, DutyRule[] rules)
    {
        string[] said = [.. words];
        var named = rules
            .Where(rule => Fits(host, kind, rule) && said.Any(text => Names(text, rule)))
            .Select(static rule => rule.Id);
        return
        [
            .. (OfKind(host, kind) is { } own ? named.Prepend(own) : named)
                .Distinct()
                .Where(id => rules.Any(rule => rule.Id == id)),
        ];
    }

    /// <summary>
    /// Whether a duty's own conditions are met. A group's meeting and a debrief need only the signature.
    /// </summary>
    public static bool Proves(string duty, bool longEnough, MeetingTurnout turnout) =>
        duty switch
        {
            DutyIds.CommitteeMeeting => turnout.HasHalf,
            DutyIds.GroupMeeting or DutyIds.Debrief => turnout.Present > 0,
            _ => longEnough && turnout.IsEnough,
        };

    /// <summary>Whether a meeting of the next year can do it.</summary>
    public static bool LooksBack(string duty) => duty is DutyIds.Life or DutyIds.Debrief;

    public static bool NeedsLength(string duty) => !Proves(duty, longEnough: false, new MeetingTurnout(1, 1, 1, 1));

    /// <summary>The kind of gathering to plan for a duty; null where the branch calls none for it.</summary>
    public static GatheringType? KindFor(DutyRule rule) =>
        rule.Id switch
        {
            DutyIds.BranchMeeting or DutyIds.Debrief => BranchMeeting,
            DutyIds.Lesson or DutyIds.SecretaryLesson => Lesson,
            DutyIds.ThemeDay => ThemeDay,
            DutyIds.CommitteeMeeting => BranchCommittee,
            DutyIds.GroupMeeting => GroupMeeting,
            DutyIds.Life => OrganisationalLife,
            _ => rule.IsAdded ? ThemeDay : null,
        };

    private static string? OfKind(Hosted host, GatheringType kind) =>
        (host, kind) switch
        {
            (Hosted.Club, _) or (Hosted.Branch or Hosted.Above, ThemeDay) or (Hosted.Above, JointActivity) =>
                DutyIds.ThemeDay,
            (Hosted.Branch or Hosted.Above, Lesson) => DutyIds.Lesson,
            (Hosted.Branch, BranchMeeting) => DutyIds.BranchMeeting,
            (Hosted.Branch, BranchCommittee) => DutyIds.CommitteeMeeting,
            (Hosted.Group, GroupMeeting) => DutyIds.GroupMeeting,
            (Hosted.Branch or Hosted.Group, OrganisationalLife) => DutyIds.Life,
            _ => null,
        };

    // A 闪聚 proves nothing, and a committee's meeting nothing that is for all members.
    private static bool Fits(Hosted host, GatheringType kind, DutyRule rule) =>
        kind != Flash
        && host switch
        {
            Hosted.Branch when !kind.IsCommittee() => rule.IsAdded
                || rule.Id is DutyIds.Lesson or DutyIds.ThemeDay or DutyIds.Debrief or DutyIds.BranchMeeting,
            Hosted.Above => rule.Id == DutyIds.Debrief
                || (
                    rule.Id is DutyIds.Lesson or DutyIds.ThemeDay
                    && !kind.IsCommittee()
                    && kind != GatheringType.Secretaries
                ),
            _ => false,
        };

    private static bool Names(string text, DutyRule rule) =>
        text.Contains(rule.Zh, StringComparison.Ordinal)
        || text.Contains(rule.En, StringComparison.OrdinalIgnoreCase)
        || rule.Id switch
        {
            DutyIds.Lesson => text == "授课" || text.Contains("党课", StringComparison.Ordinal),
            DutyIds.Debrief => YearlyMeetings.NamesDebrief(text),
            _ => false,
        };
}
