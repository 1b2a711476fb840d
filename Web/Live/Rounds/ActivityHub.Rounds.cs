using System.Text.Json;
using Grains.Gatherings;
using Platform.Http;

namespace Web.Live;

/// <summary>大家说 while it runs (docs/api/rounds.md).</summary>
public sealed partial class ActivityHub
{
    public Task<IHubAnswer> OpenRound(string? gathering, string? clientId, string? question, int? minutes) =>
        Once(gathering, clientId, (me, id) =>
            new OpenRound(me, id, Shape.Short(question), minutes ?? RoundLimits.DefaultMinutes)
        );

    public Task<IHubAnswer> ExtendRound(string? gathering, int round, int minutes) =>
        Command(gathering, me => new ExtendRound(me, round, minutes));

    public Task<IHubAnswer> EndWriting(string? gathering, int round) =>
        Command(gathering, me => new AdvanceRound(me, round, RoundStage.Judging));

    public Task<IHubAnswer> CloseRound(string? gathering, int round) =>
        Command(gathering, me => new AdvanceRound(me, round, RoundStage.Closed));

    public Task<IHubAnswer> PublishRound(string? gathering, int round) =>
        Command(gathering, me => new AdvanceRound(me, round, RoundStage.Published));

    public async Task<IHubAnswer> ReadRound(string? gathering, int round)
    {
        var me = Me();
        if (!Shape.Id(gathering) || me.Seats.Find(gathering) is not { } seat || relays.Find(gathering) is not { } relay)
        {
            return new RoundRead(GatheringRefusals.NotInside);
        }

        return
            !seat.Officer
            && relay.Room.Proceedings?.Round is { Stage: RoundStage.Published } notice
            && notice.Number == round
            ? await rounds.ReadSeated(me.Actor, relay.Room.Info!, round)
            : await rounds.Read(await actors.Get(me), gathering, round);
    }

    public async Task<IHubAnswer> FindOpinion(string? gathering, string? opinion)
    {
        var me = Me();
        return
            Shape.Id(gathering) && me.Seats.Find(gathering) is not null && relays.Find(gathering)?.Room.Info is { } info
            ? await rounds.FindSeated(me.Actor, info, opinion)
            : new OpinionRead(GatheringRefusals.NotInside);
    }

    public Task<IHubAnswer> LookAtRound(string? gathering, int round, string? typed) =>
        Move(gathering, me => new ViewRound(me, round, Shape.Short(typed)));

    public Task<IHubAnswer> GiveOpinion(string? gathering, int round, string? key, string? text, bool named) =>
        Move(gathering, me => new GiveOpinion(me, round, Shape.Short(key), Shape.Short(text), named));

    public Task<IHubAnswer> JoinOpinion(string? gathering, int round, string? opinion) =>
        Move(gathering, me => new JoinOpinion(me, round, Shape.Short(opinion)));

    public Task<IHubAnswer> WithdrawOpinion(string? gathering, int round, string? opinion) =>
        Move(gathering, me => new WithdrawOpinion(me, round, Shape.Short(opinion)));

    public Task<IHubAnswer> DealOpinion(string? gathering, int round, bool more) =>
        Move(gathering, me => new DealOpinion(me, round, more));

    public Task<IHubAnswer> JudgeOpinion(string? gathering, int round, string? opinion, string? stance, bool more) =>
        StanceOf(stance) is { } known
            ? Move(gathering, me => new JudgeOpinion(me, round, Shape.Short(opinion), known, more))
            : Task.FromResult<IHubAnswer>(new Dealt(CommonRefusals.Invalid));

    private static Stance? StanceOf(string? word) =>
        word switch
        {
            "agree" => Stance.Agree,
            "disagree" => Stance.Disagree,
            "skip" => Stance.Skip,
            _ => null,
        };

    /// <summary>It starts no trace: one that named the command would tell who wrote an opinion at that moment.</summary>
    private async Task<IHubAnswer> Move(string? gathering, Func<Actor, RoundMove> move)
    {
        var me = Me();
        if (!Shape.Id(gathering) || me.Seats.Find(gathering) is not { } seat || relays.Find(gathering) is not { } relay)
        {
            return new Dealt(GatheringRefusals.NotInside);
        }

        var requested = move(await actors.Get(me));
        var answer = await relay.RoundGate.Submit(requested);
        if (answer.Refusal?.Rule == GatheringRefusals.NotInside.Rule && !me.IsProgram && !seat.Watching)
        {
            await relay.Review.Remind(seat);
            answer = await relay.RoundGate.Submit(requested);
        }

        return new Dealt(answer.Refusal, answer.Hand);
    }
}

/// <summary>The answer to every move in a round.</summary>
public sealed record Dealt(Refusal? Refusal, RoundHand? Hand = null) : IHubAnswer
{
    public void WriteTo(Utf8JsonWriter writer)
    {
        writer.WriteBoolean("ok"u8, true);
        writer.WritePropertyName("hand"u8);
        JsonSerializer.Serialize(writer, Hand, ApiJson.Options);
    }
}
