namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum YearPaper
{
    Summary,
    Debrief,
    Plan,
}

/// <summary>Writes one part of a paper. An empty text clears it.</summary>
/// <param name="Year">The year that the paper is about. For a plan it may be next year.</param>
internal sealed record SaveYearText(
    string? RequestId,
    int Year,
    YearPaper? Paper,
    DebriefPart? Part,
    [Text(8_000, Lines = true)] string? Text,
    FieldValues? Was = null
) : IEdit;

/// <summary>A secretary's 述职.</summary>
/// <param name="Parts">Once anything is written, absent for everybody but its author and the level above.</param>
internal sealed record YearDebrief(string Member, string Name, bool IsOwn, DebriefWords[]? Parts);

/// <summary>What people have written about a year. A part that nobody has written is empty.</summary>
internal sealed record YearWriting(DebriefWords[] Summary, YearDebrief[] Debriefs, string Plan, string NextPlan);

/// <summary>The words of a branch's summary, 述职 and plan. The 述职 is the one in the secretary's file.</summary>
internal sealed class YearTexts(
    CommandRunner commands,
    HubDatabase database,
    YearEndAccess access,
    HubCalendar calendar
) : IFeature
{
    public async Task<YearWriting> Read(OpenYear year)
    {
        var rows = await database.Query<(int Year, YearPaper Paper, DebriefPart Part, string Text)>(
            $"select year, paper, part, text from year_text where node = {year.Node.Id} and year in ({year.Year}, {year.Year + 1})"
        );
        return new YearWriting(
            PartsOf(part => TextOf(year.Year, YearPaper.Summary, part)),
            await Debriefs(year),
            TextOf(year.Year, YearPaper.Plan, DebriefPart.Plans),
            TextOf(year.Year + 1, YearPaper.Plan, DebriefPart.Plans)
        );

        string TextOf(int of, YearPaper paper, DebriefPart part) =>
            rows.FirstOrDefault(it => (it.Year, it.Paper, it.Part) == (of, paper, part)).Text ?? "";
    }

    public Task<Refusal?> Save(Actor actor, string node, SaveYearText request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"year-text {node} {request.Year} {request.Paper} {request.Part}",
            async now =>
            {
                var isNextPlan = request.Paper == YearPaper.Plan && !access.Years.Contains(request.Year);
                var (refusal, year) = await access.OpenFiles(actor, node, isNextPlan ? request.Year - 1 : request.Year);
                if ((refusal ?? await ValidateWrite(year!, request)) is { } refused)
                {
                    return refused;
                }

                var stored = await Stored(actor, node, request) ?? "";
                if (Edits.Merge(request, request with { Text = stored }, out var edit) is { } clash)
                {
                    return clash;
                }

                var text = Texts.Optional(() => edit.Text);
                return text is null
                    ? YearEndRefusals.Text
                    : Write(actor, node, edit with { Text = text }, stored, now)
                        .NotifyWorklist(node)
                        .Audit(YearEndActions.Write, node, $"{request.Year} {request.Paper}");
            }
        );

    /// <summary>Whether the holder of the post <c>o</c> reports on the year: they led the branch in it, or wrote for it.</summary>
    internal Sql Reports(Period year) =>
        $"""
            o.role = 'Secretary' and {RosterAsItWas.IsReal($"o.member")} and (
                (coalesce({RosterAsItWas.HandedOverOn}, {year.Last}) > {year.First} and (
                    ({RosterAsItWas.HeldPost(year.Begins(calendar))})
                    or ({RosterAsItWas.HeldPost(year.Ends(calendar).AddMilliseconds(-1))})
                    or (o.since < {year.Ends(calendar)} and coalesce(o.ended_at, o.until) > {year.Begins(calendar)})))
                or exists (select 1 from debrief_part w
                    where w.member = o.member and w.year = {year.First.Year} and w.node = o.node))
            """;

    private static DebriefWords[] PartsOf(Func<DebriefPart, string> text) =>
        Array.ConvertAll(Enum.GetValues<DebriefPart>(), part => new DebriefWords(part, text(part)));

    private static Changes Write(Actor actor, string node, SaveYearText it, string stored, DateTimeOffset now) =>
        it.Paper == YearPaper.Debrief
            ? new Changes().Must(
                $"""
                insert into debrief_part (member, year, part, text, at, node)
                values ({actor.Member}, {it.Year}, {it.Part}, {it.Text}, {now}, {node})
                on conflict (member, year, part) do update set text = excluded.text, at = excluded.at, node = excluded.node
                where debrief_part.text = {stored}
                """
            )
            : new Changes().Must(
                $"""
                insert into year_text (node, year, paper, part, text, at)
                values ({node}, {it.Year}, {it.Paper}, {it.Part}, {it.Text}, {now})
                on conflict (node, year, paper, part) do update set text = excluded.text, at = excluded.at
                where year_text.text = {stored}
                """
            );

    private Task<string?> Stored(Actor actor, string node, SaveYearText it) =>
        it.Paper == YearPaper.Debrief
            ? database.First<string>(
                $"select text from debrief_part where member = {actor.Member} and year = {it.Year} and part = {it.Part}"
            )
            : database.First<string>(
                $"select text from year_text where node = {node} and year = {it.Year} and paper = {it.Paper} and part = {it.Part}"
            );

    private async Task<Refusal?> ValidateWrite(OpenYear year, SaveYearText request) =>
        request switch
        {
            { Paper: null }
            or { Part: null }
            or { Text: null }
            or { Paper: YearPaper.Plan, Part: not DebriefPart.Plans } => YearEndRefusals.Part,
            { Paper: YearPaper.Debrief } when !(await Debriefs(year)).Any(static it => it.IsOwn) =>
                YearEndRefusals.Secretary,
            _ => null,
        };

    /// <summary>A secretary who has taken over since may report on the year too.</summary>
    private async Task<YearDebrief[]> Debriefs(OpenYear year)
    {
        var reader = year.Place.Reader;
        var authors = await database.Query<(string Member, string Name)>(
            $"""
            select m.id, m.name from office o join member m on m.id = o.member
            where o.node = {year.Node.Id} and (({Reports(year.Period)})
                or (o.member = {reader.Member} and o.role = 'Secretary' and o.ended_at is null))
            group by m.id, m.name order by max(o.since), m.id
            """
        );
        string[] members = [.. authors.Select(static it => it.Member)];
        var written = await database.Query<(string Member, DebriefPart Part, string Text)>(
            $"select member, part, text from debrief_part where member in {members} and year = {year.Year} and text <> ''"
        );
        return
        [
            .. authors.Select(it => new YearDebrief(
                it.Member,
                it.Name,
                it.Member == reader.Member,
                it.Member == reader.Member
                || Rights.AuthorizeSuperior(reader, year.Node.Path) is null
                || written.All(row => row.Member != it.Member)
                    ? PartsOf(part =>
                        written.FirstOrDefault(row => (row.Member, row.Part) == (it.Member, part)).Text ?? ""
                    )
                    : null
            )),
        ];
    }
}
