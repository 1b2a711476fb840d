using Grains.Organisation;
using Storage.Queries;
using Web.Core;

namespace Web.Organisation;

/// <summary>A page of changes. <paramref name="Next"/> is the <c>offset</c> of the next page, absent at the end.</summary>
public sealed record RosterChangesView(RosterChangeView[] Changes, int? Next);

/// <summary>A page of former members. <paramref name="Next"/> is the <c>offset</c> of the next page, absent at the end.</summary>
public sealed record FormerMembersView(FormerMember[] People, int? Next);

/// <summary>The officers' lists of changes. Each look is audited, and a name that its bearer withholds is empty.</summary>
public sealed class RosterChangeReader(
    NodeArchive archive,
    RosterChangeQueries changes,
    ImportUndo imports,
    WithheldNames names,
    NamesakeHints namesakes,
    Looks looks
) : IFeature
{
    public async Task<Answer<RosterChangeView[]>> Waiting(Actor by, CancellationToken cancellation)
    {
        var waiting = await changes.Waiting(by);
        return waiting is not [] && await Look(by, by.Node) is { } refusal
            ? refusal
            : await Shown(by, waiting, cancellation);
    }

    public async Task<Answer<RosterChangesView>> Changes(
        Actor by,
        string id,
        string? member,
        int? offset,
        CancellationToken cancellation
    )
    {
        if (await Kept(by, id, cancellation) is not { } node)
        {
            return Rulebook.NotFound;
        }

        var from = Math.Max(0, offset ?? 0);
        var page = await changes.Below(by, node.Path, member, from);
        return await Look(by, id) is { } refusal
            ? refusal
            : new RosterChangesView(await Shown(by, page, cancellation), Next(from, page.Length));
    }

    public async Task<Answer<FormerMembersView>> Former(
        Actor by,
        string id,
        int? offset,
        CancellationToken cancellation
    )
    {
        if (await Kept(by, id, cancellation) is not { } node)
        {
            return Rulebook.NotFound;
        }

        var from = Math.Max(0, offset ?? 0);
        var page = await changes.Former(node.Path, from, cancellation);
        var withheld = await names.AmongAsync(
            by,
            [.. page.Select(static it => new Subject(it.Member, it.Path))],
            cancellation
        );
        return await Look(by, id) is { } refusal
            ? refusal
            : new FormerMembersView(
                [
                    .. page.Select(it => withheld.Contains(it.Member) ? it with { Name = "", Reason = null } : it)
                        .Select(it => it with { IsForAbove = it.NeedsAbove(by) ? true : null }),
                ],
                Next(from, page.Count)
            );
    }

    public async Task<Answer<RecentImport[]>> Imports(Actor by, string id, CancellationToken cancellation) =>
        await Kept(by, id, cancellation) is { } node ? await imports.Recent(by, node) : Rulebook.NotFound;

    public async Task<Answer<ImportPreview>> Preview(Actor by, string id, CancellationToken cancellation)
    {
        var (refusal, preview) = await imports.Preview(by, id);
        if ((refusal ?? await Look(by, preview!.Import.Node)) is { } refused)
        {
            return refused;
        }

        var withheld = await names.AmongAsync(
            by,
            [
                .. preview!.People.Select(static it => new Subject(it.Member, it.Path)),
                .. preview.Values!.Select(static it => new Subject(it.Member, it.Path)),
            ],
            cancellation
        );
        var hints = await namesakes.Among(
            preview
                .People.Select(static it => (it.Member, it.Name))
                .Union(preview.Values!.Select(static it => (it.Member, it.Name)))
                .Where(it => !withheld.Contains(it.Member)),
            cancellation
        );
        return preview with
        {
            People = Array.ConvertAll(preview.People, it =>
                withheld.Contains(it.Member)
                    ? it with
                    {
                        Name = "",
                    }
                    : it with
                    {
                        Namesake = hints.GetValueOrDefault(it.Member),
                    }
            ),
            Values = Array.ConvertAll(preview.Values!, it =>
                withheld.Contains(it.Member)
                    ? it with
                    {
                        Name = "",
                    }
                    : it with
                    {
                        Namesake = hints.GetValueOrDefault(it.Member),
                    }
            ),
        };
    }

    private static int? Next(int offset, int count) => count == Paging.Default ? offset + count : null;

    private Task<Refusal?> Look(Actor by, string node) =>
        looks.NoteAsync(by.Member, MemberActions.Look, node, "changes");

    private async Task<NodeRow?> Kept(Actor by, string id, CancellationToken cancellation) =>
        await archive.Open(by, id, cancellation) is var (node, reader) && DataRights.AskRolls(reader, node.Path) is null
            ? node
            : null;

    private async Task<RosterChangeView[]> Shown(Actor by, RosterChangeView[] page, CancellationToken cancellation)
    {
        var withheld = await names.AmongAsync(
            by,
            [.. page.Select(static it => new Subject(it.Member, it.Path))],
            cancellation
        );
        return Array.ConvertAll(page, it => withheld.Contains(it.Member) ? Unnamed(it) : it);
    }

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
