namespace Platform.Core;

/// <summary>
/// Tells officers that a line of their desk is new or finished. Commands reach it by <see cref="Changes.NotifyWorklist"/>.
/// </summary>
[Alias("desk-grain")]
public interface IWorklistGrain : IGrainWithStringKey
{
    const string Key = "desks";

    [Alias("changed")]
    Task Changed(string node);
}
