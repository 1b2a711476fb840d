using Grains.Gatherings;
using static Modules.Meetings.MeetingColumns;

namespace Modules.Meetings;

/// <summary>This part: people who have a cell of their own, as a column, a line, or a part in the meeting.</summary>
internal sealed partial class MeetingAttendance
{
    private const int NamesQuoted = 60;

    private void ReadMarks()
    {
        var sheet = line.Sheet;
        (string Name, string Cell)[] cells =
        [
            .. sheet.ColumnsOf(MeetingColumns.Mark).Select(it => (sheet.PersonAt(it, reading.People), line.Plain(it))),
            .. from part in parts
            where part.Plain(Person).Length > 0
            select (TableNames.Key(part.Text(Person)), MarkIn(part)),
        ];
        var marked = cells.Select(it => (it.Name, it.Cell, Presence: MeetingMarks.Find(it.Cell, sheet))).ToList();
        // Whoever was not expected may well have a cross.
        foreach (
            var alike in marked
                .Where(it => it.Presence == Presence.Present || (it.Presence is not null && _names.Has(it.Name)))
                .GroupBy(static it => it.Presence!.Value, static it => it.Name)
        )
        {
            _marked.UnionWith(alike);
            foreach (var member in people.Named(line, sheet.Has(Person) ? Person : MeetingColumns.Mark, alike, roster))
            {
                Mark(member, alike.Key);
            }
        }

        RaiseDoubt(
            marked
                .Where(it => it is { Presence: null, Cell.Length: > 0 } && _names.Has(it.Name))
                .Select(static it => $"{it.Name} {it.Cell}"),
            static names =>
                (
                    $"看不懂“{names}”，请写 √、× 或“请假”；勾选后记为缺席",
                    $"“{names}” is not understood; write √, × or 请假. If ticked, they are absent"
                )
        );
        if (
            sheet.ColumnsOf(MeetingColumns.Mark) is [_, ..]
            && marked.Exists(static it => it.Presence == Presence.Present)
        )
        {
            var listed = cells.Select(static it => TableNames.Bare(it.Name)).ToHashSet();
            RaiseDoubt(
                roster
                    .Where(it =>
                        it.Expected && !listed.Contains(TableNames.Bare(it.Name)) && !_marks.ContainsKey(it.Member)
                    )
                    .Select(static it => it.Name),
                static names =>
                    (
                        $"{names}那一天应到，表格里却没有这一列；勾选后记为缺席",
                        $"the table has no column for {names}, who was expected that day; if ticked, they are absent"
                    )
            );
        }
    }

    /// <summary>Without a column for marks, a person's line says that they came, unless another cell says why not.</summary>
    private static string MarkIn(TableRecord part) =>
        part.Sheet.Has(Present)
            ? part.Plain(Present)
            : part
                .Sheet.ColumnsOf(Remark)
                .Select(part.Plain)
                .FirstOrDefault(static it => AttendanceCell.Away(it) is not null, "√");

    /// <summary>Whoever chaired, recorded or lectured was there. Answers those of them who were expected.</summary>
    private string[] WithParts(GatheringType type)
    {
        var found = new List<string>();
        foreach (var column in new[] { Chair, Recorder, Lecturer })
        {
            foreach (var name in reading.People.In(line.Plain(column)).Distinct())
            {
                var same = roster
                    .Where(it => it.Expected && TableNames.Bare(it.Name) == name)
                    .Select(static it => it.Member)
                    .ToList();
                if (
                    same is []
                    && column == Chair
                    && type != GatheringType.GroupMeeting
                    && !line.Sheet.Has(MeetingColumns.Group)
                )
                {
                    Doubt(
                        "part",
                        $"主持人{name}那一天不在这个会的应到名单里。名册有误的，请先改正；勾选后照表格录入",
                        $"{name} chaired it, but was not among those expected that day. If the roster is wrong, correct it first; if ticked, it goes in as written"
                    );
                }
                else if (
                    same.Count > 0
                    && same.TrueForAll(it => _marks.GetValueOrDefault(it, Presence.Present) != Presence.Present)
                )
                {
                    Doubt(
                        "part",
                        $"{name}是{column.Zh}，却又写在请假或缺席里；勾选后记为出席",
                        $"{name} is the {column.En}, but is also listed as away; if ticked, they were present"
                    );
                    string[] meant = [.. Which(column, name, same)];
                    Array.ForEach(meant, it => _marks.Remove(it));
                    found.AddRange(meant);
                }
                else if (
                    same.Count == 1
                    || (
                        _marks.ContainsValue(Presence.Present)
                        && !same.Exists(it => _marks.GetValueOrDefault(it, Presence.Absent) == Presence.Present)
                    )
                )
                {
                    found.AddRange(Which(column, name, same));
                }
            }
        }

        return [.. found.Distinct()];
    }

    private IEnumerable<string> Which(TableField column, string name, List<string> namesakes) =>
        namesakes.Count < 2
            ? namesakes
            : people.Named(
                line,
                column,
                [TableNames.IsMarked(line.Plain(column)) ? TableNames.Key(line.Plain(column)) : name],
                roster
            );

    private void RaiseDoubt(IEnumerable<string> names, Func<string, (string Zh, string En)> question)
    {
        if (string.Join('、', names) is { Length: > 0 } all)
        {
            var (zh, en) = question(TableText.Shorten(all, NamesQuoted));
            Doubt("attendance", zh, en);
        }
    }
}
