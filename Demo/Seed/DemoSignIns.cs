using System.Text;
using Platform.Storage;

namespace Demo.Seed;

/// <summary>A sign-in of the demo tenant.</summary>
internal sealed record DemoSignIn(string Role, string Number, string Password);

/// <summary>
/// The demo's sign-ins, kept as tab-separated text (mode 0600) in the data folder, so that each start can show them.
/// </summary>
internal static class DemoSignIns
{
    private const string FileName = "demo-sign-ins.txt";

    public static void Write(string folder, IReadOnlyList<DemoSignIn> signIns)
    {
        var path = Path.Combine(folder, FileName);
        File.Delete(path);
        using var file = new StreamWriter(path, new UTF8Encoding(false), PrivateFiles.New());
        foreach (var (role, number, password) in signIns)
        {
            file.WriteLine($"{role}\t{number}\t{password}");
        }
    }

    /// <summary>Empty where there is no such file.</summary>
    public static IReadOnlyList<DemoSignIn> Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        return !File.Exists(path)
            ? []
            :
            [
                .. File.ReadAllLines(path)
                    .Select(line => line.Split('\t'))
                    .Where(parts => parts.Length == 3)
                    .Select(parts => new DemoSignIn(parts[0], parts[1], parts[2])),
            ];
    }

    /// <summary>
    /// A table in columns, and where to open the hub. Chinese signs are two cells wide, so the role stands last.
    /// </summary>
    public static void Show(
        IReadOnlyList<DemoSignIn> signIns,
        IReadOnlyList<string> places,
        string? phones,
        TextWriter output
    )
    {
        output.WriteLine();
        output.WriteLine($"  {"number", -19}  {"password", -12}  who");
        foreach (var (role, number, password) in signIns)
        {
            output.WriteLine($"  {number, -19}  {password, -12}  {role}");
        }
        output.WriteLine();
        output.WriteLine($"  open {places[0]} and sign in with one of these, or press one of the three buttons");
        output.WriteLine(
            $"  for {places[0].TrimEnd('/')}/admin, make yourself an operator with: hub operator add NAME"
        );
        if (phones is not null)
        {
            output.WriteLine(
                $"  everybody's phone is at {phones}: it rings for a summons, and a tap leads into the room"
            );
            output.WriteLine($"  payments are simulated: switch faults on at {phones}/pay");
        }

        output.WriteLine(
            places.Count > 1
                ? $"  on a phone in the same network: {string.Join(" or ", places.Skip(1))}"
                : "  to let phones in the same network in, start with --listen 0.0.0.0"
        );
        output.WriteLine();
    }
}
