using System.Text.Json.Serialization;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;

namespace Modules.Meetings;

/// <summary>
/// Running a meeting's votes. Ballots go through the socket instead, where no proxy logs who sent one and when.
/// </summary>
[Tags("Votes")]
[OpenToUnconfirmed]
internal sealed class VoteRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/votes", Votes).Shows(Shown.Decision | Shown.Minutes);
        api.MapLazyGet("/gatherings/{id}/vote-desk", (VotingRoom room, Acting acting) =>
                room.Read(grain => grain.GetChairVoteView(acting))
            )
            .Shows(Shown.Decision);
        api.MapLazyGet("/gatherings/{id}/votes/{vote}/names", (string vote, VotingRoom room, Acting acting) =>
                room.Read(grain => grain.GetVoteNames(acting, vote))
            )
            .Shows(Shown.Decision);
        api.MapLazyPost(
            "/gatherings/{id}/votes",
            (string id, VoteRequest request, VotingRoom room, Acting acting, CommandStore commands) =>
                commands.RunOnceInGrain(acting.Actor.Member, CommandWrite.CreationId(id, request.Id), () =>
                    room.Conduct(acting, new OpenVote(request))
                )
        );
        api.MapLazyPost("/gatherings/{id}/votes/{vote}/close", Close);
        api.MapLazyPost(
            "/gatherings/{id}/votes/{vote}/void",
            (string vote, VoidVoteRequest request, VotingRoom room, Acting acting) =>
                room.Conduct(acting, new VoidVote(vote, request.Reason))
        );
        api.MapLazyPost("/gatherings/{id}/votes/{vote}/count", Count);
        api.MapLazyPost(
            "/gatherings/{id}/votes/{vote}/confirm",
            (string vote, ConfirmCountRequest request, VotingRoom room, Acting acting) =>
                room.Conduct(acting, new ConfirmCount(vote, request.Version))
        );
        api.MapLazyPost("/gatherings/{id}/announced-votes", (AnnounceVote request, VotingRoom room, Acting acting) =>
            room.Conduct(acting, request)
        );
        api.MapLazyPost("/gatherings/{id}/opinions", (OpinionRequest request, VotingRoom room, Acting acting) =>
            room.Conduct(acting, new SendOpinion(request.Subject, request.Choice))
        );
    }

    private static Task<Answer<MeetingVotes>> Votes(VotingRoom room, Acting acting, Showing showing) =>
        room.Read(async grain =>
        {
            var votes = await grain.GetVotes(acting);
            showing.ReadAs(new ListReader(acting) { WasInRoom = votes is { TakesPart: true } });
            return votes;
        });

    private static async Task<Answer> Close(string vote, CloseVoteRequest request, VotingRoom room, Acting acting)
    {
        var fields = new Fields();
        var hands = request.Hands is null ? null : Whole(fields, "hands", request.Hands);
        return fields.Any ? fields.Refuse() : await room.Conduct(acting, new CloseVote(vote, hands));
    }

    private static async Task<Answer> Count(string vote, PaperCountRequest request, VotingRoom room, Acting acting)
    {
        var fields = new Fields();
        var count = new PaperCount(
            new PaperSums(
                Whole(fields, "issued", request.Issued),
                Whole(fields, "returned", request.Returned),
                Whole(fields, "valid", request.Valid),
                Whole(fields, "invalid", request.Invalid)
            ),
            [.. (request.Lines ?? []).Select((line, i) => Whole(fields, $"lines.{i}", line))],
            [
                .. (request.WriteIns ?? []).Select(
                    (one, i) => new WriteIn(one?.Person ?? "", Whole(fields, $"writeIns.{i}.ayes", one?.Ayes))
                ),
            ]
        );
        return fields.Any ? fields.Refuse() : await room.Conduct(acting, new EnterCount(vote, count));
    }

    private static Marks Whole(Fields fields, string name, TypedMarks? typed) =>
        new(
            Whole(fields, $"{name}.ayes", typed?.Ayes),
            Whole(fields, $"{name}.noes", typed?.Noes),
            Whole(fields, $"{name}.abstentions", typed?.Abstentions)
        );

    private static int Whole(Fields fields, string name, double? typed)
    {
        fields.Check(
            name,
            typed is >= 0 and <= VoteThresholds.MaxVoters && double.IsInteger(typed.Value),
            VoteRefusals.Number
        );
        return (int)(typed ?? 0);
    }
}

/// <summary>
/// The meeting that a route names. Its grain decides who may know of it, which spares the database when a whole hall
/// asks at once.
/// </summary>
internal sealed class VotingRoom(IGatheringGrain? grain)
{
    public static ValueTask<VotingRoom> BindAsync(HttpContext context) =>
        new(
            new VotingRoom(
                context.Request.RouteValues["id"] is string id && Shape.Id(id)
                    ? context.RequestServices.GetRequiredService<IGrainFactory>().GetGrain<IGatheringGrain>(id)
                    : null
            )
        );

    public async Task<Answer<T>> Read<T>(Func<IGatheringGrain, Task<T?>> read)
        where T : class => Answers.Found(grain is null ? null : await read(grain));

    public async Task<Answer> Conduct(Actor actor, VoteStep order)
    {
        var (refusal, field) = grain is null ? CommonRefusals.NotFound : await grain.RunVoteStep(actor, order);
        return refusal is not null && field is not null
            ? Answers.Refused(refusal, field, refusal)
            : Answers.Done(refusal);
    }
}

/// <summary>Numbers as typed. They are read as fractions, so that the refusal of one can name its field.</summary>
internal sealed record TypedMarks(double? Ayes, double? Noes, double? Abstentions);

internal sealed record TypedWriteIn(string? Person, double? Ayes);

internal sealed record PaperCountRequest(
    double? Issued,
    double? Returned,
    double? Valid,
    double? Invalid,
    TypedMarks[]? Lines,
    TypedWriteIn[]? WriteIns = null
);

internal sealed record CloseVoteRequest(TypedMarks? Hands = null);

internal sealed record VoidVoteRequest([Text(RoomLimits.ReasonCodePoints)] string? Reason);

internal sealed record ConfirmCountRequest(long Version);

internal sealed record OpinionRequest(string Subject, [property: JsonRequired] Choice Choice);
