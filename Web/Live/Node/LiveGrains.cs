using Grains.Gatherings;
using Grains.Members;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Gives the web node's real-time code its references to Orleans grains, so that tests can substitute them.
/// </summary>
public interface ILiveGrains
{
    /// <summary>A gathering, one of its groups or a chat, by its id.</summary>
    IRoomGrain Room(string id);
    IReflectionsGrain Reflections(string item);
    IMemberGrain Member(string id);
    IBranchGrain Branch(string node);
    IGatewayDirectoryGrain Directory { get; }
    IOperationsGrain Operations { get; }

    /// <summary>
    /// A reference that grains may call. Observers are held weakly: the caller keeps <paramref name="observer"/> alive.
    /// </summary>
    T Observe<T>(IGrainObserver observer)
        where T : IGrainObserver;

    /// <summary>Ends what <see cref="Observe"/> began.</summary>
    void StopObserving<T>(IGrainObserver reference)
        where T : IGrainObserver;
}

/// <summary>Implements <see cref="ILiveGrains"/> with the Orleans grain factory.</summary>
public sealed class LiveGrains(IGrainFactory factory) : ILiveGrains
{
    public IRoomGrain Room(string id) =>
        RoomId.IsChat(id) ? factory.GetCachedGrain<IChatGrain>(id)
        : RoomId.IsGroup(id) ? factory.GetCachedGrain<IBreakoutGrain>(id)
        : factory.GetCachedGrain<IGatheringGrain>(id);

    public IReflectionsGrain Reflections(string item) => factory.GetCachedGrain<IReflectionsGrain>(item);

    public IMemberGrain Member(string id) => factory.GetCachedGrain<IMemberGrain>(id);

    public IBranchGrain Branch(string node) => factory.GetCachedGrain<IBranchGrain>(node);

    public IGatewayDirectoryGrain Directory =>
        factory.GetCachedGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key);
    public IOperationsGrain Operations => factory.GetCachedGrain<IOperationsGrain>(IOperationsGrain.Key);

    public T Observe<T>(IGrainObserver observer)
        where T : IGrainObserver => factory.CreateObjectReference<T>(observer);

    public void StopObserving<T>(IGrainObserver reference)
        where T : IGrainObserver => factory.DeleteObjectReference<T>(reference);
}
