using System.Globalization;
using Platform.Organisation;
using Silo.Commands;

namespace Silo.Import;

/// <summary>
/// The first sign-in codes of new members, in a file of mode 0600. It is written before the import and taken away again
/// unless the import was committed, so that nobody is imported without a code on disk and no code is left without a member.
/// </summary>
internal sealed class InitialCodes : IDisposable
{
    /// <summary>The name of a file in the data folder begins with this, and goes on with the local time of the import.</summary>
    public const string Prefix = "initial-codes-";

    public const string TimeFormat = "yyyyMMdd-HHmmss";

    /// <summary>Imports of one second into one folder that get a name.</summary>
    private const int MaxSameSecond = 1_000;

    private readonly StreamWriter _file;
    private bool _kept;

    private InitialCodes(string path)
    {
        Path = System.IO.Path.GetFullPath(path);
        // With a byte order mark, so that spreadsheets read the names.
        _file = PrivateFile.Create(Path, mark: true);
    }

    public string Path { get; }

    public static InitialCodes Create(string path) => new(path);

    /// <summary>
    /// A file in the folder, called after the moment; a second one of the same second gets a number behind it.
    /// </summary>
    public static InitialCodes CreateIn(string folder, DateTimeOffset now)
    {
        var stem = System.IO.Path.Combine(folder, Prefix + now.ToString(TimeFormat, CultureInfo.InvariantCulture));
        for (var nth = 1; ; nth++)
        {
            var path = nth == 1 ? $"{stem}.csv" : string.Create(CultureInfo.InvariantCulture, $"{stem}-{nth}.csv");
            try
            {
                return new InitialCodes(path);
            }
            catch (CommandException) when (nth < MaxSameSecond && File.Exists(path))
            {
                // Another import took the name; whoever creates the next one first has it.
            }
        }
    }

    /// <summary>Gives every new member a code: the file gets the code, the plan its hash.</summary>
    public RosterPlan Issue(RosterPlan plan, Action<double> reportProgress)
    {
        var issued = FirstCodes.Issue(plan, _file, reportProgress);
        _file.Flush();
        return issued;
    }

    /// <summary>Gives each of them a new code. Answers the hashes by member.</summary>
    public Dictionary<string, string> Issue(IEnumerable<WaitingMember> members)
    {
        _file.WriteLine(FirstCodes.Header);
        var hashes = members.ToDictionary(static it => it.Id, it => FirstCodes.Write(_file, it.Number, it.Name));
        _file.Flush();
        return hashes;
    }

    /// <summary>The import is committed: the file stays.</summary>
    public void Keep() => _kept = true;

    public void Dispose()
    {
        _file.Dispose();
        if (!_kept)
        {
            File.Delete(Path);
        }
    }
}
