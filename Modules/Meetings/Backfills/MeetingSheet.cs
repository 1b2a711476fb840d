using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What a table of past meetings enters; after a check, what it would.</summary>
/// <param name="Known">Lines that are on record already, or wait for the level above.</param>
/// <param name="Waits">The level above has to agree.</param>
internal sealed record MeetingsImported(
    int Added,
    int Known,
    bool Waits,
    NameQuestion[] Questions,
    TablePreview Preview
)
{
    /// <summary>Absent after a check, and where nothing was new.</summary>
    public string? Batch { get; init; }
}

/// <summary>Takes a table of past meetings, whole or not at all. Those on record are left out, so it can be sent again.</summary>
internal sealed class MeetingSheet(
    CommandRunner commands,
    HubDatabase database,
    LateEntries entries,
    BackfillEntries backfills,
    IOrganisationStore organisation,
    ConfirmedYears confirmed,
    NameRule nameRule,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int MaxMeetings = 200;

    /// <summary>What can be refused before the file is read.</summary>
    public async Task<(Refusal? Refusal, NodeRow? Place)> Open(Actor actor, string node) =>
        await entries.Find(actor, node) is not { } place ? (CommonRefusals.NotFound, null)
        : LateEntries.Enters(actor, place) ? (null, place)
        : (RightRefusals.OfficerOnly, null);

    /// <param name="write">False only checks the file, and answers whatever is wrong with it in the preview.</param>
    public async Task<(Refusal? Refusal, MeetingsImported? Done)> Import(
        Actor actor,
        string? request,
        NodeRow place,
        TableFile file,
        TableChoices choices,
        bool write
    )
    {
        var known = await KnownPeople(actor, place);
        var names = new TableNames(known.Values.Select(static it => it.Name));
        var parts = new MeetingParts(Reading());
        var (_, read) = await Read(actor, place, Reading(), parts, known, clock.Now());
        if (!write)
        {
            return (null, read);
        }

        var (refusal, batch) = await commands.RunFor(actor.Member, request, $"import meetings {place.Id}", async now =>
        {
            var (meetings, found) = await Read(actor, place, Reading(), parts, known, now);
            if (found.Preview.Problems is [var first, ..])
            {
                var line = first.Places.FirstOrDefault()?.Line ?? 1;
                return new TableProblem(line, first.Kind, first.Zh, first.En).Refusing(BackfillRefusals.File);
            }

            return meetings.Count == 0 ? new Changes() : await backfills.Batch(actor, place, meetings, now);
        });
        return (refusal, refusal is null ? read with { Batch = batch is { Length: > 0 } ? batch : null } : null);

        TableReading Reading() => new(file, MeetingColumns.Kind, choices, names);
    }

    private async Task<(List<PastMeeting> Meetings, MeetingsImported Read)> Read(
        Actor actor,
        NodeRow place,
        TableReading reading,
        MeetingParts parts,
        Dictionary<string, KnownPerson> everybody,
        DateTimeOffset now
    )
    {
        var groups = await Groups(place);
        var known = await Known([place.Id, .. groups.Select(static it => it.Id)], now);
        var (people, meetings, skipped) = (new MeetingPeople(reading), new List<PastMeeting>(), 0);
        var (scope, count) = (await Scope(place, reading), 0);
        foreach (var written in reading.WithDoubtful())
        {
            var lines = parts.GetAll(written);
            if (lines[0].Line is var first && first != written.Line)
            {
                written.Becomes($"并入第 {first} 行的会议", $"Part of the meeting in line {first}");
                continue;
            }

            var line = parts.Whole(written);
            if (++count > MaxMeetings)
            {
                reading.Problems.Add(
                    new TableProblem(
                        line.Line,
                        "too-many",
                        $"文件超过 {MaxMeetings} 次会议，请分成几个文件",
                        $"the file has more than {MaxMeetings} meetings; split it into several"
                    )
                );
                break;
            }

            if (
                !scope.Takes(line)
                || new MeetingLine(line, lines, reading, calendar).Read(place, groups) is not { } meeting
                || line.IsHeld
            )
            {
                continue;
            }

            var slot = Slot.From(meeting);
            if (known.Any(it => it.IsSameAs(slot, calendar)))
            {
                skipped++;
                line.Becomes("已经有记录，不再录入", "Is on record already, and is not entered again");
                reading.Note(
                    "known",
                    "{n} 次会议已经有记录，不再录入",
                    "Meetings that are on record already are not entered again: {n}",
                    $"{calendar.DateOf(slot.OpensAt):yyyy-MM-dd} {slot.Topic}"
                );
            }
            else if (meetings.Exists(it => Slot.From(it).IsSameAs(slot, calendar)))
            {
                reading.Problems.Add(
                    new TableProblem(
                        line.Line,
                        "meeting-twice",
                        "前面已经有这一天的同类会议。如果是两次会，请写明不同的时间和主题",
                        "a meeting of this kind on this day stands further up; if they are two, give them different times and topics"
                    ).In(MeetingColumns.Day)
                );
            }
            else if (await WithPeople(actor, meeting, line, lines, people, everybody, reading, now) is { } whole)
            {
                meetings.Add(whole);
            }
        }

        if (meetings.Count + skipped + reading.Problems.Count == 0)
        {
            reading.Problems.Add(new TableProblem(1, "empty", "表格里没有会议", "the table holds no meetings"));
        }

        meetings.Sort(static (a, b) => a.Entry.HeldAt.CompareTo(b.Entry.HeldAt));
        var waits = await backfills.NeedsAbove(actor, place, meetings, now);
        return (
            meetings,
            new MeetingsImported(meetings.Count, skipped, waits, [.. people.Questions], reading.Preview())
        );
    }

    /// <summary>Null if the line has a problem, or waits for a tick.</summary>
    private async Task<PastMeeting?> WithPeople(
        Actor actor,
        PastMeeting meeting,
        TableRecord line,
        IReadOnlyList<TableRecord> lines,
        MeetingPeople people,
        Dictionary<string, KnownPerson> everybody,
        TableReading reading,
        DateTimeOffset now
    )
    {
        var (host, entry) = meeting;
        var refusal = await entries.Validate(actor, host, entry, isBackfill: true, now);
        if (refusal is null)
        {
            var (before, roster) = (reading.Problems.Count, await entries.Roster(actor, host, entry));
            var committee =
                !entry.Type.IsCommittee()
                && AttendanceCell.Committee.IsMatch(
                    line.Plain(MeetingColumns.Present) + line.Plain(MeetingColumns.Came)
                )
                    ? await entries.Roster(actor, host, entry with { Type = GatheringType.BranchCommittee })
                    : null;
            var day = new MeetingDay(
                [.. roster.Where(static it => it.Expected)],
                everybody,
                await confirmed.AreInferred(host.Id, entry.HeldAt.Moment())
            );
            entry = new MeetingAttendance(line, lines, reading, people, roster, day).Read(
                entry,
                committee?.Where(static it => it.Expected).Select(static it => it.Member)
            );
            await DoubtLeavers(line, reading, entry, roster);
            if (reading.Problems.Count > before || line.IsHeld)
            {
                return null;
            }

            refusal = LateEntries.ValidatePeople(entry, roster);
            if (refusal is null)
            {
                MeetingResult.Report(line, entry, roster, day, calendar);
            }
        }

        if (refusal is null)
        {
            return meeting with { Entry = entry };
        }

        var said = refusal == AgendaRefusals.ChairNamed ? BackfillRefusals.Chair : refusal;
        var problem = new TableProblem(line.Line, said.Rule, said.Zh, said.En);
        reading.Problems.Add(refusal == BackfillRefusals.Time ? problem.In(MeetingColumns.Day) : problem);
        return null;
    }

    /// <summary>Whoever enters a meeting answers for its attendance, unless they only type it for the officers of a branch below.</summary>
    public static ListReader ReaderOf(Actor actor, NodeRow? place) =>
        place is not null && LateEntries.IsClerkAbove(actor, place)
            ? new ListReader(actor, place.Path) { IsOneRoster = true }
            : new ListReader(actor, place?.Path) { KeepsList = true };

    private async Task<Dictionary<string, KnownPerson>> KnownPeople(Actor actor, NodeRow place)
    {
        Sql nodes = $"select id from node where id = {place.Id} or parent = {place.Id}";
        var people = await database.Query<(string Id, string Name, bool IsPartyMember)>(
            $"""
            select m.id, m.name, case when {RosterAsItWas.IsReal($"m.id")}
                and ({Rosters.PartyMember} or m.node = {OutsideFounded.Node}) then 1 else 0 end
            from member m where m.id in (select member from membership where node in ({nodes}) union {RosterAsItWas.EverOn(
                nodes
            )})
            order by m.name, m.id
            """
        );
        var withheld = await nameRule.Withheld(ReaderOf(actor, place), people.Select(static it => it.Id));
        return people.ToDictionary(
            static it => it.Id,
            it => new KnownPerson(it.Name, withheld.Contains(it.Id) ? Privacy.Withheld : it.Name, it.IsPartyMember)
        );
    }

    /// <summary>A death or a leaving counts once it is confirmed, and must not be passed over until then.</summary>
    private async Task DoubtLeavers(
        TableRecord line,
        TableReading reading,
        EnterLate entry,
        IReadOnlyList<RosterLine> roster
    )
    {
        string[] expected = [.. roster.Select(static it => it.Member)];
        var waiting = await database.Query<string>(
            $"""
            select member from roster_change where member in {expected} and state = 'Waiting'
                and (kind = 'Remove' or (kind = 'End' and day < {calendar.DateOf(entry.HeldAt.Moment())}))
            """
        );
        if (waiting.Count > 0)
        {
            var names = string.Join(
                '、',
                roster.IntersectBy(waiting, static it => it.Member).Select(static it => it.Name)
            );
            reading.Doubt(
                line,
                new DoubtCause(
                    "leaver",
                    $"{names}已登记在这之前离开，还在等待确认。请确认后再导入；勾选后仍算应到",
                    $"the earlier departure of {names} is not confirmed yet. Confirm it first, or tick this line to count them as expected"
                )
            );
        }
    }

    private async Task<MeetingScope> Scope(NodeRow place, TableReading reading)
    {
        var branch = (await organisation.Node(BackfillEntries.BranchOf(place), default))!;
        return new MeetingScope(
            reading,
            branch.Name,
            await database.Query<string>(
                $"select name from node where parent = {branch.Parent ?? ""} and id <> {branch.Id}"
            )
        );
    }

    private async Task<List<NodeRow>> Groups(NodeRow place)
    {
        var groups = new List<NodeRow>();
        foreach (
            var id in await database.Query<string>(
                $"select id from node where parent = {place.Id} and kind = 'Group' and dissolved_at is null order by name"
            )
        )
        {
            groups.Add((await organisation.Node(id, default))!);
        }

        return groups;
    }

    // A 补录 is known by the kind that it was entered as, also after a correction gave it another.
    private Task<IReadOnlyList<Slot>> Known(string[] nodes, DateTimeOffset now) =>
        database.Query<Slot>(
            $"""
            select g.node, g.type, g.topic, g.opens_at, coalesce(g.closed_at, g.closes_at) as closes_at
            from node n join gathering g on g.node_path = n.path
            where n.id in {nodes} and g.opens_at >= {LateEntries.Earliest(
                now
            )} and g.state in ('Open', 'Closed', 'Signed')
            union all
            select f.node, f.type, f.topic, f.opens_at, f.closes_at from backfill_batch b join backfill f on f.batch = b.id
                left join gathering g on g.id = f.gathering
            where b.node in (select id from node where id in {nodes} union select parent from node where id in {nodes})
                and (b.state = 'Waiting' or g.voided = 0)
            """
        );

    [method: ExplicitConstructor]
    private sealed record Slot(
        string Node,
        GatheringType Type,
        string Topic,
        DateTimeOffset OpensAt,
        DateTimeOffset ClosesAt
    )
    {
        public static Slot From(PastMeeting meeting)
        {
            var (entry, at) = (meeting.Entry, meeting.Entry.HeldAt.Moment());
            return new Slot(
                meeting.Host.Id,
                entry.Type,
                PlainText.Clean(entry.Topic),
                at,
                at.AddMinutes(entry.Minutes)
            );
        }

        public bool IsSameAs(Slot other, HubCalendar calendar) =>
            (Node, Type) == (other.Node, other.Type)
            && (
                (OpensAt < other.ClosesAt && ClosesAt > other.OpensAt)
                || (Topic == other.Topic && calendar.DateOf(OpensAt) == calendar.DateOf(other.OpensAt))
            );
    }
}
