using Platform.Http;

namespace Web.Live;

/// <summary>From a summons to sound in one call (docs/api/rooms.md).</summary>
public sealed partial class ActivityHub
{
    /// <summary><see cref="Hello"/>, <see cref="Join"/> and <see cref="Listen"/>, when it is the caller's turn.</summary>
    public Task<IHubAnswer> Arrive(string? gathering, ArriveRequest? request) =>
        Shape.Id(gathering) && IsSoundForm(request?.Listen)
            ? Me().Move(() => WaitAndEnter(gathering, request))
            : Task.FromResult<IHubAnswer>(new Joined { Refusal = CommonRefusals.Invalid });

    private async Task<IHubAnswer> WaitAndEnter(string gathering, ArriveRequest? request)
    {
        var me = Me();
        await line.TurnOf(me.Actor, gathering, Lane.Seat);
        if (me.Gone)
        {
            return new Joined { Refusal = CommonRefusals.Busy };
        }

        // First, so that its failure leaves no seat of which the caller knows nothing.
        var welcome = request?.Hello is null ? null : await Hello(request.Hello);
        var answer = await Enter(gathering, null, null, watching: false);
        if (answer is not Joined { Refusal: null } joined || me.Gone)
        {
            return answer;
        }

        pace.Arrived();
        var hasVoice = joined.Snapshot?.State.Proceedings.Voice is not null;
        return joined with
        {
            Welcome = welcome,
            IsListening = hasVoice && request?.Listen is { } form && Tune(gathering, form) is null,
        };
    }
}
