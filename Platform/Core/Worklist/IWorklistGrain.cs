namespace Platform.Core;

/// <summary>
/// Notifies officers that their worklist (to-do list) has gained or lost an item at an organisation (node), so that
/// their pages reload it. Commands trigger it through <see cref="Changes.NotifyWorklist"/>. Its key is
/// <see cref="Key"/>.
/// </summary>
[Alias("desk-grain")]
public interface IWorklistGrain : IGrainWithStringKey
{
    const string Key = "desks";

    [Alias("changed")]
    Task Changed(string node);
}
