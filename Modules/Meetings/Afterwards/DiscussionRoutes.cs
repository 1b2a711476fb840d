using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>One page about a gathering: who came, what was said, what was promised, and what has become of it.</summary>
/// <param name="Units">Turnout by branch, for those who may read the roster.</param>
/// <param name="Quotes">The messages that the signer picked.</param>
/// <param name="IsErased">The log is past its retention, so the rounds are those of the signed record.</param>
internal sealed record DiscussionView(
    BriefView Gathering,
    UnitTurnout[] Units,
    Discussion? Discussion,
    [property: SaidInRoom] MinutesQuote[] Quotes,
    PromisedOpinion[] Promises,
    bool IsErased
);

/// <summary>What a gathering's discussion came to.</summary>
[Tags("Rounds")]
[OpenToUnconfirmed]
internal sealed class DiscussionRoutes : IRoutes
{
    private static readonly ExportFile Workbook = ExportFile.Xlsx("discussion");

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/discussion", Read).Shows(Shown.Minutes | Shown.Office);
        api.MapLazyGet("/gatherings/{id}/discussion.xlsx", Export)
            .Shows(Shown.Minutes, Workbook.Action, Workbook.Ending);
    }

    private static async Task<Answer<DiscussionView>> Read(
        Entrance? entrance,
        DiscussionReader reader,
        CancellationToken cancellation
    ) => entrance is null ? CommonRefusals.NotFound : await reader.Read(entrance, cancellation);

    private static Task<IResult> Export(
        Entrance? entrance,
        DiscussionReader reader,
        GatheringExports exports,
        HttpContext context,
        CancellationToken cancellation
    ) =>
        exports.Answer(
            entrance,
            context,
            Workbook,
            "讨论情况",
            async here => (await reader.Workbook(here, cancellation)).ToAsyncEnumerable(),
            cancellation
        );
}

internal sealed class DiscussionReader(
    GatheringAccess access,
    Discussions discussions,
    RoundResults rounds,
    OpinionReplies replies,
    MinutesService minutes,
    UnitTurnouts turnouts,
    ShownPeople shown
) : IWebFeature
{
    public async Task<DiscussionView> Read(Entrance entrance, CancellationToken cancellation)
    {
        var info = entrance.Gathering.Info;
        var record = (await minutes.NewestSigned(entrance.Id))?.Body.Record;
        var readsUnits = UnitRoutes.Validate(entrance) is null && !entrance.Gathering.Terms.Voided;
        return new DiscussionView(
            (await access.Briefs([entrance], cancellation))[0],
            readsUnits ? await turnouts.GetAll(entrance.Gathering, cancellation) : [],
            await discussions.Find(info, entrance.Officer, record?.Discussion),
            await minutes.Quotes(entrance.Id, record),
            await replies.Promises(entrance.Id, entrance.Officer),
            await discussions.IsErased(entrance.Id)
        );
    }

    /// <summary>It has every opinion and question, as long as the log is kept.</summary>
    public async Task<IEnumerable<object[]>> Workbook(Entrance entrance, CancellationToken cancellation)
    {
        var view = await Read(entrance, cancellation);
        var all = view.Discussion ?? new Discussion([], [], 0);
        if (view.Discussion is not null)
        {
            var (whole, questions) = (
                await rounds.GetAllOpinions(entrance.Id),
                await discussions.Questions(entrance.Id)
            );
            all = all with
            {
                Rounds = whole.Length > 0 ? whole : all.Rounds,
                Questions = questions.Length > 0 ? questions : all.Questions,
            };
        }

        view = await shown.InWords(entrance.Reader, view with { Discussion = all });
        return DiscussionTable.Rows(view, view.Discussion!.Rounds, view.Discussion.Questions);
    }
}
