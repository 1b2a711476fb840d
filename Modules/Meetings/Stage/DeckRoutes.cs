using Grains.Gatherings;
using Microsoft.AspNetCore.Http.Features;

namespace Modules.Meetings;

/// <summary>Makes a deck of something that the hub has. One of the last three is set.</summary>
/// <param name="Id">The caller's own: <c>k-</c> and 22 letters, digits, hyphens or underscores.</param>
/// <param name="Paper">The <c>media</c> of one of the meeting's papers.</param>
/// <param name="Item">A study item that the caller may read.</param>
/// <param name="Group">A discussion group, for its 小结.</param>
internal sealed record DeckSource(string? Id, string? Paper = null, string? Item = null, string? Group = null);

/// <summary>Adding and removing what can be put on stage.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class DeckRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/gatherings/{id}/decks", Upload).Takes<Stream>("application/octet-stream");
        api.MapLazyPost("/guest/{id}/decks", Upload).Takes<Stream>("application/octet-stream").AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/decks/from", Copy);
        api.MapLazyDelete("/gatherings/{id}/decks/{deck}", Remove);
        api.MapLazyDelete("/guest/{id}/decks/{deck}", Remove).AllowAnonymous();
    }

    private static async Task<Answer<DeckView>> Upload(
        string? deck,
        string? name,
        StageCaller? caller,
        HttpContext context,
        DeckMaker maker,
        UploadAllowance allowance,
        Spool spool
    )
    {
        if (caller is null)
        {
            return CommonRefusals.NotFound;
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            // More than the limit, so that the sender of a larger file can still read the refusal.
            size.MaxRequestBodySize = 4 * StageLimits.MaxFileBytes;
        }

        var refusal = await maker.Validate(caller, deck)
            ?? (context.Request.ContentLength > StageLimits.MaxFileBytes ? StageRefusals.Size : null);
        if (refusal is not null)
        {
            return refusal;
        }

        using var turn = await allowance.ReserveAsync(caller.Actor.Member, 0, ownLimit: false, context.RequestAborted);
        if (turn.Refusal is { } full)
        {
            return full;
        }

        await using var file = spool.Create();
        if (!await Spool.CopyAsync(context.Request.Body, file, StageLimits.MaxFileBytes, context.RequestAborted))
        {
            return StageRefusals.Size;
        }

        await SentContent.IncludeAsync(file, context.RequestAborted);
        return Answers.Either(await maker.FromFile(caller, deck!, name, file));
    }

    private static async Task<Answer<DeckView>> Copy(DeckSource source, StageCaller? caller, DeckMaker maker) =>
        caller is null ? CommonRefusals.NotFound
        : await maker.Validate(caller, source.Id) is { } refusal ? refusal
        : source switch
        {
            { Paper: { } paper, Item: null, Group: null } => Answers.Either(
                await maker.FromPaper(caller, source.Id!, paper)
            ),
            { Paper: null, Item: { } item, Group: null } => Answers.Either(
                await maker.FromItem(caller, source.Id!, item)
            ),
            { Paper: null, Item: null, Group: { } group } => Answers.Either(
                await maker.FromGroup(caller, source.Id!, group)
            ),
            _ => (Answer<DeckView>)CommonRefusals.Invalid,
        };

    private static async Task<Answer> Remove(
        string deck,
        StageCaller? caller,
        StageAccess access,
        Decks decks,
        ILiveRooms rooms
    )
    {
        if (caller is null || await access.Find(caller, deck) is not { } found)
        {
            return CommonRefusals.NotFound;
        }

        if (!StageAccess.MayRemove(caller, found))
        {
            return StageRefusals.NotYours;
        }

        if (
            caller is { Gathering.Terms.State: GatheringState.Open, Proceedings.Stage: { } shown }
            && shown.Deck == deck
            && (await rooms.Submit(caller.Id, new ShowPage(caller.Actor, null))).Refusal is { } refusal
        )
        {
            return refusal;
        }

        await decks.Remove(deck);
        return Answers.Done(null);
    }
}
