using System.Text.RegularExpressions;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Reads the mark in one person's cell of a 考勤表: √, ×, 请假, or a sign that the table explains.</summary>
internal static class MeetingMarks
{
    private const string Signs = "○〇Oo△▲☆★●⊙";

    public static bool IsMark(string cell) => Plain(cell) is not null || (cell is [var sign] && Signs.Contains(sign));

    /// <summary>Null where the cell is empty or not understood.</summary>
    public static Presence? Find(string cell, TableSheet sheet) =>
        cell.Length == 0 ? null : Explained(cell, sheet) ?? Plain(cell);

    private static Presence? Plain(string cell) =>
        TableText.Squeeze(cell) switch
        {
            "病" or "事" or "公" => Presence.Excused,
            "缺" or "X" or "x" => Presence.Absent,
            var mark when AttendanceCell.Away(mark) is { } away => away,
            var mark when TableText.IsNo(mark) => Presence.Absent,
            var mark when (mark != "●" && TableText.IsYes(mark)) || Came.IsMatch(mark) => Presence.Present,
            _ => null,
        };

    // A key stands above the table or below it, with each sign before its word or after it: √出席 △请假, 出席√ 请假△.
    private static Presence? Explained(string cell, TableSheet sheet)
    {
        if (cell is not [var sign] || !Signs.Contains(sign))
        {
            return null;
        }

        foreach (
            var line in sheet
                .Titles.Concat(sheet.FirstRows.SelectMany(static it => it.Cells))
                .Where(it => it.Length > 3 && it.Contains(sign))
        )
        {
            var parts = KeyPart.Matches(line).Select(static it => it.Value).ToList();
            var at = parts.IndexOf(cell) + (parts is [{ Length: 1 }, ..] ? 1 : -1);
            if (parts.Count % 2 == 0 && parts.ElementAtOrDefault(at) is { Length: > 1 } word)
            {
                return Plain(word);
            }
        }

        return null;
    }

    private static Regex Came =>
        field ??= Regexes.Compile(@"^(已?(到会?|出席|参[加会]|签到)|出勤|迟到?|早退|线上|视频|现场|[Vv∨])(\(.*\))?$");

    private static Regex KeyPart =>
        field ??= Regexes.Compile($"[{Signs}√✓×]|(出席|参[加会]|到会|[请病事公]假|缺[席勤]|迟到|早退|补学)(?![人情])");
}
