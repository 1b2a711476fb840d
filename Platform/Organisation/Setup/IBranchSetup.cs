namespace Platform.Organisation;

/// <summary>A feature that prepares something when a hub is set up for a single branch.</summary>
public interface IBranchSetup
{
    Changes Prepare(string branch, DateTimeOffset now);
}
