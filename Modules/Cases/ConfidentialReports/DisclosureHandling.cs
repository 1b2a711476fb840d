namespace Modules.Cases;

/// <summary>
/// The readers' side (举报办理). Whatever a reader asks for, the barred part and the desk are worked out again first.
/// </summary>
internal sealed class DisclosureHandling(
    HubDatabase database,
    DisclosureStore store,
    DisclosureRounds rounds,
    DeskFinder finder,
    Custody custody,
    WorkingDays days
) : IFeature
{
    private const int MaxNamesakes = 20;

    public async Task<DisclosureList> List(OpenReaderKey caller)
    {
        var member = caller.Actor.Member;
        var (own, below, newcomers) = (
            new List<DisclosureLine>(),
            new List<DisclosureLine>(),
            new List<ReportReader>()
        );
        foreach (var (it, seating) in await CheckAll(caller))
        {
            var line = new DisclosureLine(
                it.Id,
                it.Label,
                await finder.NameOf(it.Desk),
                it.Day,
                it.File.State,
                it.Due,
                it.Due < custody.Today,
                it.Unread,
                null
            );
            if (it.IsReadBy(member))
            {
                own.Add(line);
                newcomers.AddRange(seating.Newcomers);
            }
            else if (it.IsOverseenBy(member))
            {
                below.Add(line with { Unread = false, Register = [.. it.File.Register] });
            }
        }

        return new DisclosureList(
            Sorted(own),
            Sorted(below),
            [
                .. newcomers
                    .CountBy(static it => (it.Member, it.Name))
                    .Select(static it => new NewReader(it.Key.Member, it.Key.Name, it.Value)),
            ]
        );

        static DisclosureLine[] Sorted(List<DisclosureLine> lines) =>
            [
                .. lines
                    .OrderBy(static it => it.Due ?? DateOnly.MaxValue)
                    .ThenByDescending(static it => it.Unread)
                    .ThenBy(static it => it.State)
                    .ThenByDescending(static it => it.Day),
            ];
    }

    public Task<(Refusal?, DisclosureView?)> Open(OpenReaderKey caller, string id) =>
        Work<DisclosureView>(caller, id, (it, _) =>
        {
            custody.Note(it, DeskAct.Open, caller.Actor.Name);
            it.Unread = false;
            it.Due = it.File.State == DisclosureState.Filed ? it.File.DecideBy : it.Due;
            return Task.FromResult<(Refusal?, DisclosureView?)>((null, DisclosureView.From(it)));
        });

    public Task<(Refusal?, byte[]?)> Picture(OpenReaderKey caller, string id, string? picture) =>
        Work<byte[]>(caller, id, async (it, _) =>
        {
            var nth = it.File.Pictures.FindIndex(known => known.Id == picture && !known.Waiting);
            if (nth < 0)
            {
                return (CommonRefusals.NotFound, null);
            }

            custody.Note(it, DeskAct.Picture, caller.Actor.Name, $"{nth + 1}");
            return (null, await store.Picture(it, picture!));
        });

    /// <summary>
    /// Looks at the people below the desk who have a name that stands in the report. No other name can be asked for.
    /// </summary>
    public Task<(Refusal?, IReadOnlyList<CheckedPerson>?)> Look(OpenReaderKey caller, string id, string? name) =>
        Work<IReadOnlyList<CheckedPerson>>(caller, id, async (it, _) =>
        {
            if (name is not { Length: > 0 } || !it.File.Accused.Names.Append(it.File.Reporter).Contains(name))
            {
                return (CommonRefusals.NotFound, null);
            }

            // The desk above is not to learn the reporter's name from the register.
            custody.Note(it, DeskAct.Look, caller.Actor.Name, it.File.Accused.Names.Contains(name) ? name : null);
            var path = await finder.PathOf(it.Desk);
            return (
                null,
                await database.Query<CheckedPerson>(
                    $"""
                    select m.name, {BranchOfGroup.PlaceName($"n")} as branch,
                        m.category, m.joined_on as joined, m.phone from member m
                        join node n on n.id = m.node
                    where m.name = {name} and substr(n.path, 1, length({path})) = {path}
                        order by n.name, m.id limit {MaxNamesakes}
                    """
                )
            );
        });

    public async Task<Refusal?> Do(OpenReaderKey caller, string id, DeskStep step) =>
        step is not { RequestId: { } request, Act: { } act } || !RequestId.IsValid(request)
            ? CommonRefusals.Invalid
            : (
                await Work<string>(caller, id, async (it, _) =>
                    (it.File.Take($"desk {request}") ? await Decide(caller.Actor.Name, it, act, step) : null, "")
                )
            ).Item1;

    /// <summary>The desk above takes a report whose deadline has passed.</summary>
    public async Task<Refusal?> TakeOver(OpenReaderKey caller, string id) =>
        (
            await Work<string>(
                caller,
                id,
                async (it, _) =>
                {
                    if (it.IsReadBy(caller.Actor.Member))
                    {
                        return (null, "");
                    }

                    if (
                        !(it.Due < custody.Today)
                        || await finder.At(it.Named, it.Holders.Find(held => held.Member == caller.Actor.Member)!.Node)
                            is not { } seating
                    )
                    {
                        return (DisclosureRefusals.State, null);
                    }

                    custody.Note(it, DeskAct.TakeOver, caller.Actor.Name);
                    Custody.Give(it, seating);
                    return (null, "");
                },
                above: true
            )
        ).Item1;

    /// <summary>
    /// Gives a new colleague every report that they may read. It takes a person, who can ask them whether the new key
    /// is theirs.
    /// </summary>
    public async Task HandOver(OpenReaderKey caller, string? member)
    {
        foreach (
            var (report, _) in (await CheckAll(caller)).Where(it =>
                it.Seating.Newcomers.Any(reader => reader.Member == member)
            )
        )
        {
            await Work<string>(caller, report.Id, (it, seating) =>
            {
                if (seating.Newcomers.FirstOrDefault(reader => reader.Member == member) is { } colleague)
                {
                    custody.Note(it, DeskAct.HandOver, caller.Actor.Name, colleague.Name);
                    Custody.Give(
                        it,
                        seating with
                        {
                            Holders = [colleague, .. seating.Holders.Where(reader => reader.Member != member)],
                        }
                    );
                }

                return Task.FromResult<(Refusal?, string?)>((null, ""));
            });
        }
    }

    /// <summary>Checks every report whose key the reader holds, and moves those that have to move.</summary>
    private async Task<List<(Disclosure Report, Seating Seating)>> CheckAll(OpenReaderKey caller)
    {
        await rounds.CatchUp();
        var all = new List<(Disclosure, Seating)>();
        foreach (var id in await store.HeldBy(caller.Actor.Member))
        {
            if (await store.ByReader(id, caller.Actor.Member, caller.Pair) is { } it)
            {
                var seating = await finder.Check(it);
                if (await custody.Follow(it, seating))
                {
                    await Work<string>(caller, id, static (_, _) =>
                        Task.FromResult<(Refusal?, string?)>((CommonRefusals.NotFound, null))
                    );
                }

                all.Add((it, seating));
            }
        }

        return all;
    }

    /// <summary>
    /// Nothing is shown before its line of the register is stored. What the check has changed is stored even after a
    /// refusal.
    /// </summary>
    private async Task<(Refusal?, T?)> Work<T>(
        OpenReaderKey caller,
        string id,
        Func<Disclosure, Seating, Task<(Refusal? Refusal, T? Value)>> work,
        bool above = false
    )
        where T : class
    {
        await rounds.CatchUp();
        return await store.Alone<(Refusal?, T?)>(async transaction =>
        {
            if (await store.ByReader(id, caller.Actor.Member, caller.Pair) is not { } it)
            {
                return (CommonRefusals.NotFound, null);
            }

            var seating = await finder.Check(it);
            if (await custody.Follow(it, seating))
            {
                await DisclosureStore.Save(transaction, it);
            }

            var outcome =
                it.IsReadBy(caller.Actor.Member) || (above && it.IsOverseenBy(caller.Actor.Member))
                    ? await work(it, seating)
                    : (CommonRefusals.NotFound, null);
            if (outcome.Refusal is null)
            {
                await DisclosureStore.Save(transaction, it);
            }

            return outcome;
        });
    }

    private async Task<Refusal?> Decide(string reader, Disclosure it, DeskAct act, DeskStep step)
    {
        var (file, text, today) = (it.File, Texts.Required(() => step.Text), custody.Today);
        string? body = null;
        if (
            text is null
            && (
                act is DeskAct.Write or DeskAct.Decline or DeskAct.Answer or DeskAct.Sheet
                || !string.IsNullOrWhiteSpace(step.Text)
            )
        )
        {
            return DisclosureRefusals.Text;
        }

        switch (act, file.State)
        {
            case (DeskAct.Write, _)
                when file.Texts.Count(static said => said.Act == DeskAct.Write) >= DisclosureRules.MaxTexts:
                return DisclosureRefusals.Full;
            case (DeskAct.Sheet, _) when DisclosureRules.GivesAway(text!, file):
                return DisclosureRefusals.Quoted;
            case (DeskAct.Print, _) when file.Sheet.Length == 0:
                return DisclosureRefusals.Sheet;
            case (DeskAct.Write or DeskAct.Print, _):
                break;
            case (DeskAct.Sheet, _):
                file.Sheet = text!;
                break;
            case (DeskAct.Accept, DisclosureState.Filed):
                (file.State, it.Due) = (DisclosureState.Accepted, null);
                break;
            case (DeskAct.End, DisclosureState.Accepted):
                (file.State, it.DestroyOn) = (DisclosureState.Ended, await custody.DestructionDay());
                it.Due = file.AnswerBy = DisclosureRules.LastDay(days, today, DisclosureRules.AnswerDays);
                break;
            case (DeskAct.Decline, DisclosureState.Filed)
            or (DeskAct.Answer, DisclosureState.Accepted or DisclosureState.Ended):
                await Close(it, act == DeskAct.Decline ? DisclosureState.Declined : DisclosureState.Answered);
                break;
            case (DeskAct.PassOn, DisclosureState.Filed or DisclosureState.Accepted):
                body = step.Node is null ? PlainText.Clean(step.Body) : await finder.NameOf(step.Node);
                if ((step.Node is null ? await PassOut(it, body) : await PassTo(it, step.Node)) is { } refusal)
                {
                    return refusal;
                }

                break;
            default:
                return DisclosureRefusals.State;
        }

        custody.Note(it, act, reader, body);
        if (act is not (DeskAct.Sheet or DeskAct.Print))
        {
            file.Texts.Add(new DisclosureText(act, text ?? "", today, Waiting: false, body));
        }

        return null;
    }

    private async Task Close(Disclosure it, DisclosureState state) =>
        (it.File.State, it.Due, it.DestroyOn) = (state, null, it.DestroyOn ?? await custody.DestructionDay());

    /// <summary>Within the hub the report itself moves: no copy stays behind, and its clocks run on.</summary>
    private async Task<Refusal?> PassTo(Disclosure it, string node)
    {
        if (node == it.Desk || await finder.At(it.Named, node) is not { } seating)
        {
            return await finder.IsBarred(it.File.Accused, node) ? DisclosureRefusals.Barred : DisclosureRefusals.NoDesk;
        }

        Custody.Give(it, seating);
        return null;
    }

    private async Task<Refusal?> PassOut(Disclosure it, string body)
    {
        foreach (var unit in await finder.Called(body))
        {
            if (await finder.IsBarred(it.File.Accused, unit.Id))
            {
                return DisclosureRefusals.Barred;
            }
        }

        var refusal =
            PlainText.CodePoints(body) is 0 or > DisclosureRules.MaxLine ? CommonRefusals.Invalid
            : Folded.Get(body) == Folded.Get(it.File.Accused.UnitName) ? DisclosureRefusals.Barred
            : it.File.Sheet.Length == 0 ? DisclosureRefusals.Sheet
            : null;
        await (refusal is null ? Close(it, DisclosureState.PassedOn) : Task.CompletedTask);
        return refusal;
    }
}
