using System.Text;

namespace Silo.Commands;

internal static class WindowsConsole
{
    public static void UseUtf8()
    {
        try
        {
            Console.OutputEncoding = new UTF8Encoding();
        }
        catch (IOException)
        {
            // A service has no console.
        }
    }
}
