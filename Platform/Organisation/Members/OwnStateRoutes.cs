using System.Text.Json.Serialization;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>What the member's own devices share: drafts, what is muted, what was seen. It is on no record and nobody else can ask for it.</summary>
[Tags("Members")]
[OpenToUnconfirmed]
public sealed class OwnStateRoutes : IRoutes
{
    /// <summary>More entries than a ledger will ever have.</summary>
    internal const int MaxPoints = 10_000_000;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/own", async (HttpContext context, IGrainFactory grains) =>
                Answers.Ok(OwnStateView.From(await Get(context, grains).Read()))
            )
            .Shows(Shown.Drafts)
            .GuardsPrivateTexts();
        api.MapLazyPost(
            "/me/own/drafts",
            async Task<Answer> (OwnDraftRequest request, HttpContext context, IGrainFactory grains) =>
                Shape.Id(request.Place)
                    ? Answers.Done(await Get(context, grains).SaveDraft(request.Place, Shape.Short(request.Text)))
                    : CommonRefusals.Invalid
        );
        api.MapLazyPost(
            "/me/own/muted",
            async Task<Answer> (OwnMuteRequest request, HttpContext context, IGrainFactory grains) =>
                Shape.Id(request.Place) && request.Muted is { } muted
                    ? Answers.Done(await Get(context, grains).Mute(request.Place, muted))
                    : CommonRefusals.Invalid
        );
        api.MapLazyPost("/me/own/read", Mark);
        // What is seen only grows, so a position that can never be reached would stay for good.
        api.MapLazyPost(
            "/me/own/seen",
            async Task<Answer> (OwnSeenRequest request, HttpContext context, IGrainFactory grains) =>
                request.Points is >= 0 and <= MaxPoints
                    ? Answers.Done(await Get(context, grains).MarkPointsSeen(request.Points))
                    : CommonRefusals.Invalid
        );
    }

    private static async Task<Answer> Mark(OwnReadRequest request, HttpContext context, IGrainFactory grains)
    {
        if (!Shape.Id(request.Place) || request.Seq < 0)
        {
            return CommonRefusals.Invalid;
        }

        var own = Get(context, grains);
        var marking =
            request.Following == true
                ? own.MarkReadInMemory(request.Place, request.Seq)
                : own.MarkRead(request.Place, request.Seq);
        return Answers.Done(await marking);
    }

    private static IOwnStateGrain Get(HttpContext context, IGrainFactory grains) =>
        grains.GetCachedGrain<IOwnStateGrain>(context.User.Member());
}

/// <param name="Points">The last entry of the ledger that was shown.</param>
public sealed record OwnStateView(OwnDraftView[] Drafts, string[] Muted, long Points)
{
    public static OwnStateView From(OwnState it) =>
        // Older hubs took any position; one beyond all would keep the member's devices out.
        new(
            [.. it.Drafts.Select(static draft => new OwnDraftView(draft.Place, draft.Text, draft.At))],
            it.Muted,
            Math.Min(it.Points, OwnStateRoutes.MaxPoints)
        );
}

public sealed record OwnDraftView(
    string Place,
    [property: PrivateText(At = "At")] string Text,
    [property: JsonIgnore] DateTimeOffset At
);

public sealed record OwnDraftRequest(string? Place, [Text(OwnLimits.DraftCodePoints, Lines = true)] string? Text);

public sealed record OwnMuteRequest(string? Place, bool? Muted);

/// <summary>The last message of a chat that the device has shown.</summary>
/// <param name="Following">The chat stays open, so the mark need not be stored yet.</param>
public sealed record OwnReadRequest(string? Place, long Seq, [Optional] bool? Following);

public sealed record OwnSeenRequest(long Points);
