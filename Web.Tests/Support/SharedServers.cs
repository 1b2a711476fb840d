namespace Web.Tests.Support;

// A hub takes a second to start, which is longer than most classes run. A class may share one if it leaves the clock and the
// settings alone, and does not count what others may have added.

/// <summary>One hub for classes that work in gatherings of their own.</summary>
[CollectionDefinition(Name)]
public sealed class GatheringsServer : ICollectionFixture<HubServer>
{
    public const string Name = "gatherings";
}

/// <summary>One hub for classes that read pages, or change what no other of them reads.</summary>
[CollectionDefinition(Name)]
public sealed class PagesServer : ICollectionFixture<HubServer>
{
    public const string Name = "pages";
}

/// <summary>One hub for classes that found virtual branches and set whole scenes.</summary>
[CollectionDefinition(Name)]
public sealed class ScenesServer : ICollectionFixture<HubServer>
{
    public const string Name = "scenes";
}

/// <summary>One hub for classes that search the logs for what must not be in them.</summary>
[CollectionDefinition(Name)]
public sealed class LogsServer : ICollectionFixture<TalkativeHub>
{
    public const string Name = "logs";
}

/// <summary>
/// One hub for classes that end sessions and change passwords, each test those of a member it has added. They may move
/// the clock.
/// </summary>
[CollectionDefinition(Name)]
public sealed class AccountsServer : ICollectionFixture<HubServer>
{
    public const string Name = "accounts";
}

/// <summary>One hub for classes that add a <see cref="GroupedBranch"/> for each test.</summary>
[CollectionDefinition(Name)]
public sealed class BranchesServer : ICollectionFixture<HubServer>
{
    public const string Name = "branches";
}
