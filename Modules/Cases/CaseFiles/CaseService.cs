namespace Modules.Cases;

/// <summary>A case as its kind hands it to the engine.</summary>
/// <param name="Node">
/// Where it is to be handled. It goes to the nearest desk from there upwards at which somebody is uninvolved.
/// </param>
/// <param name="Limit">For the answer. Where that is policy, <see cref="CaseLimits"/> knows it.</param>
/// <param name="Subject">Read by every party but the consulted. The engine cleans it and the text.</param>
public sealed record NewCase(
    CaseKind Kind,
    string Node,
    Limit Limit,
    [Text(CaseFile.MaxName)] string Subject,
    [Text(CaseFile.MaxText, Lines = true)] string Text,
    params CaseParty[] Parties
)
{
    /// <summary>Of the text.</summary>
    public string Readers { get; init; } = Modules.Cases.Readers.All;

    /// <summary>Typed names of people whom it is about, beside those in the subject and the text.</summary>
    public string Names { get; init; } = "";

    /// <summary>Who is to have it from the start, if they are at its desk.</summary>
    public string? Officer { get; init; }

    /// <summary>Its desk took it on in public, so an officer whom the text names may still handle it.</summary>
    public bool BarsNobody { get; init; }
}

/// <summary>Who would read a case, for the filer to see before sending.</summary>
public sealed record CaseReadership(string NodeName, CaseReader[] Officers, DateTimeOffset DueAt);

public sealed record CaseReader(string Name, Role Role);

/// <summary>The case that a code opens, and who comes by it.</summary>
public sealed record CodeHolder(string Id, CaseCaller By);

/// <summary>The engine's commands: see <see cref="ICaseKind"/> for how a feature builds on them.</summary>
public sealed class CaseService(CommandRunner commands, HubDatabase database, CaseStore store, TimeProvider clock)
    : IFeature
{
    /// <summary>The case as the caller has it before them; null where it is unknown or not for them.</summary>
    public async Task<CaseFile?> Open(CaseCaller caller, string id, CancellationToken cancellation = default) =>
        (await store.Read(caller, [id], clock.Now(), threads: true, cancellation)).SingleOrDefault();

    /// <summary>Null: the code opens none.</summary>
    public async Task<CodeHolder?> ByCode(string code, CancellationToken cancellation = default) =>
        await database.First<(string File, string Side)?>(
            $"select file, side from case_party where secret = {CaseCaller.SecretOf(code)}",
            cancellation
        )
            is var (id, side)
            ? new CodeHolder(id, CaseCaller.For(side))
            : null;

    /// <summary>
    /// Whether the member may have seen a code of the case: they have acted in it for the desk, or hold a post there.
    /// </summary>
    public async Task<bool> HandsOutCodes(string member, string id, CancellationToken cancellation = default) =>
        await database.First<string>(
            $"""
            select c.id from case_file c where c.id = {id} and (exists (select 1 from case_entry e where e.file = c.id
                and e.author = {member} and e.side is null)
                or exists (select 1 from office o where o.node = c.node and o.member = {member} and o.ended_at is null))
            """,
            cancellation
        )
            is not null;

    /// <summary>The holder of a code takes one that the counter has not seen.</summary>
    /// <param name="secret">What <see cref="CaseCaller.SecretOf"/> makes of the new code.</param>
    public Task<Refusal?> ReplaceCode(CaseCaller caller, string id, string? request, string secret) =>
        Act(caller, id, request, "code", async file =>
        {
            if (await database.First<string>($"select file from case_party where secret = {secret}") is not null)
            {
                return CommonRefusals.Conflict;
            }

            file.Join(file.Me! with { Secret = secret });
            file.Note("newCode", file.Me!.Side);
            return new Changes();
        });

    /// <summary>Null: nobody could handle it.</summary>
    public async Task<CaseReadership?> Preview(Actor actor, NewCase filing, CancellationToken cancellation = default) =>
        await store.Draft(CaseCaller.From(actor), Cleaned(filing), clock.Now(), cancellation) is { } file
            ? new CaseReadership(file.NameOf(file.Row.Node), CaseView.ReadersOf(file), file.Row.DueAt)
            : null;

    /// <summary>Files a case, as part of the kind's own command. The command answers the id of the case.</summary>
    /// <param name="more">Goes on in the new file, and answers the kind's own statements.</param>
    public async Task<Changes> File(
        CaseCaller caller,
        NewCase filing,
        DateTimeOffset now,
        Func<CaseFile, Changes>? more = null
    )
    {
        if (
            (
                Texts.Required(() => filing.Subject) is null ? CaseRefusals.Subject
                : Texts.Optional(() => filing.Text) is null
                || PlainText.CodePoints(PlainText.Clean(filing.Names, lines: true)) > CaseFile.MaxText
                    ? CaseRefusals.Text
                : null
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        if (await store.Draft(caller, Cleaned(filing), now, default) is not { } file)
        {
            return CaseRefusals.NoDesk;
        }

        return await database.First<long>(CaseStore.CountOpen(file.Row)) >= CaseStore.MaxOpen
            ? CaseRefusals.CasesOpen
            : Commit(file, more?.Invoke(file) ?? new Changes()).Answer(file.Id);
    }

    /// <summary>One of the engine's own steps.</summary>
    public Task<Refusal?> Take(CaseCaller caller, string id, TakeCaseStep request) =>
        Act(caller, id, request.RequestId, $"{request.Step}", async file =>
            file.Take(request) ?? await store[file.Row.Kind].After(request.Step, file)
        );

    /// <summary>A command on one case. It is decided again where somebody else was first.</summary>
    /// <param name="what">Names the command, so that its request id is not taken for another's.</param>
    /// <param name="decide">
    /// Checks the kind and the caller's rights, goes on in the file, and answers a refusal or the kind's own
    /// statements.
    /// </param>
    public Task<Refusal?> Act(
        CaseCaller caller,
        string id,
        string? request,
        string what,
        Func<CaseFile, Task<Changes>> decide
    ) => commands.Run(caller.Actor?.Member ?? "", request, $"case {id} {what}", now => Change(caller, id, now, decide));

    /// <summary>
    /// As <see cref="Act"/>, as part of another command: one over two cases, or one of the hub's own.
    /// </summary>
    public async Task<Changes> Change(
        CaseCaller caller,
        string id,
        DateTimeOffset now,
        Func<CaseFile, Task<Changes>> decide
    )
    {
        if (await store.Read(caller, [id], now, threads: true, default) is not [var file])
        {
            return CommonRefusals.NotFound;
        }

        // A step that comes too late finds the case closed, whether or not the clock has had its turn.
        if (file.HasRunOut && caller != CaseCaller.Hub)
        {
            var refusal = await commands.Run(await Change(CaseCaller.Hub, id, now, Tick));
            return refusal ?? await Change(caller, id, now, decide);
        }

        return Commit(file, await decide(file));
    }

    private async Task<Changes> Tick(CaseFile file) =>
        file.Tick() is { } step ? await store[file.Row.Kind].After(step, file) : new Changes();

    private static Changes Commit(CaseFile file, Changes own) => own.Refusal ?? CaseNews.Commit(file).Then(own);

    private static NewCase Cleaned(NewCase filing) =>
        filing with
        {
            Subject = PlainText.Clean(filing.Subject),
            Text = PlainText.Clean(filing.Text, lines: true),
            Names = PlainText.Clean(filing.Names, lines: true),
        };
}
