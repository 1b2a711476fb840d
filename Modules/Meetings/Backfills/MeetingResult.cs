using System.Globalization;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Says in the preview what a meeting of a table is stored as.</summary>
internal static class MeetingResult
{
    public static void Report(
        TableRecord line,
        EnterLate entry,
        IReadOnlyList<RosterLine> roster,
        MeetingDay people,
        HubCalendar calendar
    )
    {
        var (facts, start) = (entry.Ledger!, entry.HeldAt.Moment());
        var expected = roster.Where(static it => it.Expected).ToList();
        var (due, came) = facts.Counted is { } counted
            ? (counted.Expected, counted.Present)
            : (expected.Count, entry.Present!.Length);
        var absent = facts.Absent
            ?? [.. expected.Select(static it => it.Member).Except([.. entry.Present!, .. entry.Excused!])];
        var kinds = string.Join('暨', facts.Also!.Prepend(entry.Type).Select(MeetingCells.WordFor));
        var day = calendar.DateOf(start);
        var time = facts.NoStart
            ? ""
            : TimeOnly
                .MinValue.Add(start - calendar.At(day, TimeOnly.MinValue))
                .ToString(" HH:mm", CultureInfo.InvariantCulture);
        var what = $"{day:O}{time} {kinds}";
        line.Becomes(
            $"{what} · 应到 {due}，实到 {came}{Names("请假 ", entry.Excused!)}{Names("缺席 ", absent)}{(facts.Counted is null ? "" : " · 只记人数")}",
            $"{what} · {came} of {due} present{Names("excused: ", entry.Excused!)}{Names("absent: ", absent)}{(facts.Counted is null ? "" : " · counts only")}"
        );

        string Names(string label, string[] members) =>
            members is [] ? "" : $" · {label}{people.Names(expected.IntersectBy(members, static it => it.Member))}";
    }
}
