using Microsoft.Extensions.Logging;
using Platform.Organisation;

namespace Web.Live;

/// <summary>Pushes the number online and the notices of a branch to its pages that are open on this web node.</summary>
public sealed class BranchWatches(
    LiveOptions options,
    ILiveGrains grains,
    IOrganisationStore organisation,
    ILogger<BranchWatches> logger
) : NodeWatches<BranchLive>(organisation, logger), IBranchObserver
{
    private IBranchObserver Listener => field ??= grains.Observe<IBranchObserver>(this);

    /// <inheritdoc />
    public Task Changed(BranchLive live)
    {
        Push(live.Node, Events.Branch(live));
        return Task.CompletedTask;
    }

    /// <inheritdoc />
    public Task Noticed(string branch, Notice[] notices)
    {
        foreach (var notice in notices)
        {
            Push(branch, Events.Notice(notice));
        }

        return Task.CompletedTask;
    }

    protected override bool MayWatch(Actor actor, string path) =>
        Rights.Belongs(actor, path) || Rights.IsOfficerOf(actor, path);

    protected override Task<BranchLive> Subscribe(string node) => grains.Branch(node).Watch(options.Node, Listener);

    protected override Task Unsubscribe(string node) => grains.Branch(node).Unwatch(options.Node);
}
