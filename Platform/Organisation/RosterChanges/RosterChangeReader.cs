using Platform.Http;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>A page of changes. <paramref name="Next"/> is the <c>offset</c> of the next page, absent at the end.</summary>
public sealed record RosterChangesView(RosterChangeView[] Changes, int? Next);

/// <summary>A page of former members. <paramref name="Next"/> is the <c>offset</c> of the next page, absent at the end.</summary>
public sealed record FormerMembersView(FormerMember[] People, int? Next);

/// <summary>The officers' lists of changes. Each look is audited, and a name that its bearer withholds is empty.</summary>
public sealed class RosterChangeReader(
    NodeArchive archive,
    RosterChangeQueries changes,
    ImportUndo imports,
    Showing showing
) : IWebFeature
{
    public async Task<Answer<RosterChangeView[]>> Waiting(Actor actor)
    {
        var waiting = await changes.Waiting(actor);
        return showing.WithAccessLog(await Unnamed(waiting), waiting is [] ? null : actor.Node);
    }

    public async Task<Answer<RosterChangesView>> Changes(
        Actor actor,
        string id,
        string? member,
        int? offset,
        CancellationToken cancellation
    )
    {
        if (await Kept(actor, id, cancellation) is not { } node)
        {
            return CommonRefusals.NotFound;
        }

        var from = Math.Max(0, offset ?? 0);
        var page = await changes.Below(actor, node.Path, member, from);
        return new RosterChangesView(await Unnamed(page), Next(from, page.Length));
    }

    public async Task<Answer<FormerMembersView>> Former(
        Actor actor,
        string id,
        int? offset,
        CancellationToken cancellation
    )
    {
        if (await Kept(actor, id, cancellation) is not { } node)
        {
            return CommonRefusals.NotFound;
        }

        var from = Math.Max(0, offset ?? 0);
        var page = await changes.Former(node.Path, from, cancellation);
        return new FormerMembersView(
            [.. page.Select(it => it with { IsForAbove = it.NeedsAbove(actor) ? true : null })],
            Next(from, page.Count)
        );
    }

    public async Task<Answer<RecentImport[]>> Imports(Actor actor, string id, CancellationToken cancellation) =>
        await Kept(actor, id, cancellation) is { } node ? await imports.Recent(actor, node) : CommonRefusals.NotFound;

    public async Task<Answer<ImportPreview>> Preview(Actor actor, string id)
    {
        var (refusal, preview) = await imports.Preview(actor, id);
        return refusal ?? Answers.Ok(showing.WithAccessLog(preview!, preview!.Import.Node));
    }

    private static int? Next(int offset, int count) => count == Paging.Default ? offset + count : null;

    private async Task<NodeRow?> Kept(Actor actor, string id, CancellationToken cancellation) =>
        await archive.Open(actor, id, cancellation) is var (node, reader)
        && DataRights.AuthorizeRolls(reader, node.Path) is null
            ? node
            : null;

    private async Task<RosterChangeView[]> Unnamed(RosterChangeView[] page) =>
        Array.ConvertAll(await showing.Get(page), static it => it.Name.Length == 0 ? Unnamed(it) : it);

    private static RosterChangeView Unnamed(RosterChangeView change) =>
        change.Kind is RosterChangeKind.Name or RosterChangeKind.Phone or RosterChangeKind.StaffNumber
            ? change with
            {
                Name = "",
                Was = "",
                Wanted = "",
                Confirmers = [],
                SettledBy = null,
                ConfirmedBy = null,
            }
            : change with
            {
                Name = "",
                Into = change.Into is null ? null : "",
                Confirmers = [],
                SettledBy = null,
                ConfirmedBy = null,
            };
}
