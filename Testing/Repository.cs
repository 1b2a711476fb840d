namespace Testing;

/// <summary>Where things stand in the checkout.</summary>
public static class Repository
{
    /// <summary>The hub that was built with what runs here: it stands beside it.</summary>
    public static string Hub { get; } = Path.Combine(AppContext.BaseDirectory, "Silo.dll");

    /// <exception cref="InvalidOperationException">This does not run from a checkout.</exception>
    public static string Root()
    {
        var folder = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(folder, "Hub.sln")))
        {
            folder = Path.GetDirectoryName(folder)
                ?? throw new InvalidOperationException("This has to run from the repository.");
        }

        return folder;
    }
}
