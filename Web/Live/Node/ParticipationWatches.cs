using Microsoft.Extensions.Logging;
using Modules.Meetings;
using Platform.Organisation;

namespace Web.Live;

/// <summary>Pushes who is online and meeting to the participation pages (参与) that are open on this web node.</summary>
public sealed class ParticipationWatches(
    LiveOptions options,
    ILiveGrains grains,
    IOrganisationStore organisation,
    ILogger<ParticipationWatches> logger
) : NodeWatches<ParticipationLive>(organisation, logger), IParticipationObserver
{
    private IParticipationObserver Listener => field ??= grains.Observe<IParticipationObserver>(this);

    /// <inheritdoc />
    public Task Changed(ParticipationLive live)
    {
        Push(live.Own.Node, Events.Participation(live));
        return Task.CompletedTask;
    }

    protected override bool MayWatch(Actor actor, string path) => ParticipationAccess.MayRead(actor, path);

    protected override Task<ParticipationLive> Subscribe(string node) =>
        grains.Branch(node).WatchParticipation(options.Node, Listener);

    protected override Task Unsubscribe(string node) => grains.Branch(node).UnwatchParticipation(options.Node);
}
